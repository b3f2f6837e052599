// SPDX-License-Identifier: Apache-2.0
package net.statemesh.kube.embedded.rules;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.time.ZoneId;
import java.util.List;
import net.statemesh.kube.embedded.status.Cause;

/** CronJobs. */
final class CronJobRules extends SpecRules {
    /** The name of each job has 11 characters more, and is the value of a label. */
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
        fields.required(spec, "spec", "schedule");
        fields.oneOf(spec, "spec", "concurrencyPolicy", "Allow", "Forbid", "Replace");
        fields.notNegative(
                spec, "spec", "startingDeadlineSeconds", "successfulJobsHistoryLimit", "failedJobsHistoryLimit");
        String zone = spec.path("timeZone").asText("");
        if (spec.has("timeZone") && !ZoneId.getAvailableZoneIds().contains(zone)) {
            fields.add(Cause.invalidText(
                    "spec.timeZone",
                    zone,
                    "unknown time zone; accepted are the names of the IANA database, like Europe/Berlin or Etc/UTC"));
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
}
