// SPDX-License-Identifier: Apache-2.0
package net.statemesh.api.access;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * The administrator's settings for signing in and for self-service projects. The constructor rejects unknown keys and
 * invalid values.
 */
public record SignInSettings(Map<String, String> data) {
    /**
     * The name of the ConfigMap with these settings, and of the Secret with the OIDC client's credentials. Both are in
     * {@link UserNames#NAMESPACE}.
     */
    public static final String NAME = "sign-in";

    /** The key of the OIDC client secret in the Secret {@link #NAME}. */
    public static final String CLIENT_SECRET = "oidcClientSecret";

    public static final String PROVIDER_CA = "oidcCa";

    public static final SignInSettings DEFAULT = new SignInSettings(Map.of());

    public SignInSettings {
        data = Map.copyOf(data);
        data.forEach((key, value) -> SignInSetting.of(key).check(value));
    }

    public String text(SignInSetting setting) {
        return data.getOrDefault(setting.key(), setting.fallback());
    }

    public boolean isOn(SignInSetting setting) {
        return text(setting).equals("true");
    }

    public int number(SignInSetting setting) {
        return Integer.parseInt(text(setting));
    }

    public List<String> names(SignInSetting setting) {
        return Stream.of(text(setting).split(",", -1))
                .filter(name -> !name.isEmpty())
                .toList();
    }

    public boolean hasOidc() {
        return !text(SignInSetting.OIDC_ISSUER).isEmpty()
                && !text(SignInSetting.OIDC_CLIENT_ID).isEmpty();
    }
}
