// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.time.Duration;
import net.statemesh.cli.WaitOptions;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** Parses a duration for a setting that is stored in seconds, and so must not be rounded. */
final class WholeSeconds implements ITypeConverter<Duration> {
    @Override
    public Duration convert(String text) {
        Duration duration = new WaitOptions.Converter().convert(text);
        if (duration.toMillisPart() != 0) {
            throw new TypeConversionException("'" + text + "' is not a whole number of seconds, such as 30s or 5m");
        }
        return duration;
    }
}
