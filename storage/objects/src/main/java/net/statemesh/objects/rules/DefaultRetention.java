// SPDX-License-Identifier: Apache-2.0
package net.statemesh.objects.rules;

import java.time.Instant;
import java.time.ZoneOffset;
import net.statemesh.objects.protocol.S3Error;
import net.statemesh.objects.protocol.Xml;

/** The retention that a bucket gives to new versions that state none. The mode is empty if there is none. */
public record DefaultRetention(String mode, long days, long years) {
    public static final String ROOT = "ObjectLockConfiguration";
    public static final DefaultRetention NONE = new DefaultRetention("", 0, 0);

    private static final int MAX_YEARS = 100;

    public static DefaultRetention parse(Xml document) {
        document.only("ObjectLockEnabled", "Rule").get("ObjectLockEnabled").oneOf("Enabled");
        Xml rule = document.find("Rule");
        if (rule == null) {
            return NONE;
        }
        Xml retention = rule.only("DefaultRetention").get("DefaultRetention").only("Mode", "Days", "Years");
        String mode = retention.get("Mode").oneOf(Lock.GOVERNANCE, Lock.COMPLIANCE);
        if (retention.children().size() != 2) {
            throw S3Error.MALFORMED_XML.with("DefaultRetention needs either Days or Years.");
        }
        long days = retention.numberOf("Days", Integer.MIN_VALUE, Integer.MAX_VALUE, 0);
        long years = retention.numberOf("Years", Integer.MIN_VALUE, Integer.MAX_VALUE, 0);
        if (days + years < 1 || days + 365 * years > 365 * MAX_YEARS) {
            throw S3Error.INVALID_RETENTION_PERIOD.with(
                    "The default retention must last from one day to " + MAX_YEARS + " years.");
        }
        return new DefaultRetention(mode, days, years);
    }

    public Lock applyTo(Lock stated, long nowMillis) {
        if (mode.isEmpty() || !stated.mode().isEmpty()) {
            return stated;
        }
        long until = Instant.ofEpochMilli(nowMillis)
                .atOffset(ZoneOffset.UTC)
                .plusYears(years)
                .plusDays(days)
                .toInstant()
                .toEpochMilli();
        return new Lock(mode, until, stated.legalHold());
    }
}
