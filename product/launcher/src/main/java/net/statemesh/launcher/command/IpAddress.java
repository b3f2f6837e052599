// SPDX-License-Identifier: Apache-2.0
package net.statemesh.launcher.command;

import java.net.InetAddress;
import net.statemesh.launcher.invitation.Addresses;
import picocli.CommandLine.ITypeConverter;
import picocli.CommandLine.TypeConversionException;

/** An option that takes an IP address, and no name. */
final class IpAddress implements ITypeConverter<String> {
    @Override
    public String convert(String text) {
        return Addresses.ip(text)
                .map(InetAddress::getHostAddress)
                .orElseThrow(
                        () -> new TypeConversionException("'" + text + "' is not an IP address such as 192.0.2.7"));
    }
}
