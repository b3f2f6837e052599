// SPDX-License-Identifier: Apache-2.0
package net.statemesh.zone.admission;

import java.util.List;
import net.statemesh.api.ApiGroup;
import net.statemesh.api.application.ChangeErrors;
import net.statemesh.api.application.Consent;
import net.statemesh.api.application.LostGuards;

/**
 * Denies an update of an Application that removes a guard without {@link Consent}. This is {@link LostGuards} in the
 * API server's language, and a test compares the two.
 *
 * <p>Each entrypoint becomes a map of strings. Its {@code site} is its host, or its port if it has one of its own. Its
 * {@code scope} is a prefix of the scopes of all paths that it covers. {@code guards} has a letter for each kind of
 * guard. It inherits from the entrypoints whose {@code backend} equals its {@code inherits}.
 */
final class GuardPolicy {
    private static final String BEFORE = "variables.before";
    private static final String AFTER = "variables.after";

    private GuardPolicy() {}

    static PolicyBuilder policy() {
        return new PolicyBuilder("statemesh-guards")
                .on(ApiGroup.GROUP, List.of("applications"), PolicyBuilder.UPDATE)
                .when("not-master", "!" + Cel.IS_MASTER)
                .when(
                        "changes-entrypoints",
                        Cel.specList("object", "entrypoints") + " != " + Cel.specList("oldObject", "entrypoints"))
                .when("no-consent", "!" + Cel.isRenewed(Consent.REMOVE_GUARDS))
                .let("before", routes("oldObject"))
                .let("after", routes("object"))
                .let(
                        "added",
                        "%s.filter(a, !%s.exists(b, b.site == a.site && b.scope == a.scope))".formatted(AFTER, BEFORE))
                .let("own", BEFORE + " + variables.added")
                .let("known", "variables.own.map(e, e.site + e.scope)")
                // For each HTTP route, the guarded paths below it that only other hosts name.
                .let("borrowed", """
                        %s.filter(r, r.path != '').map(r, %s.filter(g, g.guards != '' && g.path != '' && g.scope.startsWith(r.scope)
                          && !(r.site + g.scope in variables.known)).map(g, {'site': r.site, 'scope': g.scope, 'name': r.site + g.path}))
                        """.formatted(AFTER, BEFORE))
                .let(
                        "lost",
                        lost("variables.own") + " + variables.borrowed.map(l, " + lost("l")
                                + ".join(', ')).filter(n, n != '')")
                // A misspelled rule is denied too, and that message is the useful one.
                .let("isMisspelled", StrictEntrypoints.denies())
                .require(
                        "!" + BEFORE
                                + ".exists(e, e.guards != '') || size(variables.lost) == 0 || variables.isMisspelled",
                        ChangeErrors.LOSES_GUARD,
                        "'${object.metadata.name}' was not changed, because it would lose a guard: ${variables.lost.join(', ')}"
                                + " would no longer need its password, client certificate or allowed address",
                        "remove the guard, deploy with --remove-guards, or give the annotation " + Consent.REMOVE_GUARDS
                                + " a new value in the same update");
    }

    private static String routes(String object) {
        return Cel.specList(object, "entrypoints") + """
                .map(e, [e.?protocol.orValue('HTTP')].map(protocol, {
                  'site': protocol in ['UDP', 'RawTCP'] ? string(protocol) + ' ' + string(e.port) : string(e.?host.orValue('')),
                  'path': protocol == 'HTTP' ? string(e.path) : '',
                  'name': protocol == 'HTTP' ? string(e.?host.orValue('')) + string(e.path) : string(protocol) + ' port ' + string(e.port),
                  'scope': protocol != 'HTTP' ? '/' : string(e.path) + (e.path.endsWith('/') ? '' : '/') + (e.pathType == 'Exact' ? '\\n' : ''),
                  'backend': protocol == 'HTTP' ? string(e.port) : 'none',
                  'inherits': protocol == 'HTTP' && !e.?rules.?public.orValue(false) ? string(e.port) : '',
                  'guards': (size(e.?rules.?allowFrom.orValue([])) > 0 ? 'a' : '') + (size(e.?rules.?basicAuth.orValue([])) > 0 ? 'b' : '')
                    + (e.?rules.?clientAuthority.hasValue() ? 'c' : '')})[0])
                """;
    }

    /** Returns the names of the places that lose a kind of guard. A list of one element binds a name to a value. */
    private static String lost(String places) {
        String had = "size(was) > 0 ? was[0].guards + " + inherited(BEFORE, "was[0].inherits")
                + " : now.path == '' ? '' : " + inherited(BEFORE, "now.backend");
        return """
                %s.filter(p, %s.exists(now, [%s].exists(was, [%s].exists(had, had != '' && [now.guards + %s].exists(kept,
                  ['a', 'b', 'c'].exists(g, had.contains(g) && !kept.contains(g))))))).map(p, p.name)""".formatted(places, serving(AFTER), serving(BEFORE), had, inherited(AFTER, "now.inherits"));
    }

    /** Returns the narrowest route on the site of the place {@code p} that covers it, as a list. */
    private static String serving(String routes) {
        return "[" + routes + ".filter(e, e.site == p.site && p.scope.startsWith(e.scope))]"
                + ".map(c, c.filter(e, c.all(o, size(o.scope) <= size(e.scope))))[0]";
    }

    private static String inherited(String routes, String backend) {
        return "%s.filter(e, e.guards != '' && e.backend == %s && p.scope.startsWith(e.scope)).map(e, e.guards).join('')"
                .formatted(routes, backend);
    }
}
