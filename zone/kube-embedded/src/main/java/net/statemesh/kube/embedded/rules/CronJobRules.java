// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;
import net.statemesh.cron.Cron;
import net.statemesh.kube.embedded.status.Cause;

/** Defaults and validates CronJobs. */
final class CronJobRules extends SpecRules {
    /** A Job's name adds 11 characters and must fit in a label value. */
    private static final int MAX_NAME = 52;

    private static final String JOB = "spec.jobTemplate.spec";

    @Override
    public void fillIn(ObjectNode cronJob) {
        Templates.fillIn(cronJob.withObject("/spec/jobTemplate/spec"));
    }

    @Override
    void check(ObjectNode cronJob, FieldChecks fields) {
        JsonNode spec = cronJob.path("spec");
        fields.nameAtMost(cronJob, MAX_NAME);
        if (fields.required(spec, "spec", "schedule")) {
            checkSchedule(spec.path("schedule").asText(), fields);
        }
        fields.oneOf(spec, "spec", "concurrencyPolicy", "Allow", "Forbid", "Replace");
        fields.notNegative(
                spec, "spec", "startingDeadlineSeconds", "successfulJobsHistoryLimit", "failedJobsHistoryLimit");
        String zone = spec.path("timeZone").asText("");
        if (spec.has("timeZone") && Cron.timeZone(zone).isEmpty()) {
            fields.add(
                    Cause.invalidText(
                            "spec.timeZone",
                            zone,
                            "unknown time zone; the accepted values are the names of the IANA database, like Europe/Berlin or Etc/UTC"));
        }
        JsonNode job = spec.at("/jobTemplate/spec");
        JobSpecs.check(job, JOB, fields);
        if (job.has("selector")) {
            fields.add(Cause.invalid(
                    JOB + ".selector", job.path("selector").toString(), "`selector` will be auto-generated"));
        }
        if (job.path("manualSelector").asBoolean(false)) {
            fields.add(Cause.notSupported(JOB + ".manualSelector", "true", List.of("false")));
        }
    }

    private static void checkSchedule(String schedule, FieldChecks fields) {
        if (schedule.contains("TZ=")) {
            fields.add(Cause.invalidText(
                    "spec.schedule", schedule, "cannot use TZ or CRON_TZ in schedule, use timeZone field instead"));
            return;
        }
        try {
            Cron.parse(schedule);
        } catch (IllegalArgumentException e) {
            fields.add(Cause.invalidText("spec.schedule", schedule, String.valueOf(e.getMessage())));
        }
    }
}
