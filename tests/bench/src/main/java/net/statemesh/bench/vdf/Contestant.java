// SPDX-License-Identifier: Apache-2.0
package net.statemesh.bench.vdf;

import net.statemesh.vdf.Form;

/** Somebody's chain of squarings from the generator. */
interface Contestant {
    /** Goes on by so many squarings; gives the nanoseconds of CPU time that they took. */
    long square(int times);

    Form form();
}
