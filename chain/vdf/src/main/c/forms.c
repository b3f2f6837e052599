// SPDX-License-Identifier: Apache-2.0
/*
 * The common case of Nudupl.java and Nucomp.java, called by NativeForms.java. In rare cases (a small a, a quotient
 * above 30 bits, a long common factor), the functions leave the form unchanged and Java takes over. Coefficients have
 * at most COEFFICIENT_LIMBS limbs. Memory safety does not depend on the operands being valid forms.
 */
#include "euclid.h"
#include "reduction.h"
#include <cpuid.h>

static bool nudupl(form *f, long floor_bits)
{
    number inverse, w, e, g, s, t;
    if (!is_short_and_positive(&f->a) || extended_gcd(&inverse, &f->a, &f->b) != 1)
        return false;
    /* w = -c / b modulo a */
    multiply(&t, &f->c, &inverse);
    negate(&t);
    modulo(&w, &t, &f->a);
    rows r;
    if (!partial_gcd(&r, &f->a, &w, floor_bits))
        return false;
    /* e = (b x + c v) / a, g = (e w - b) / v */
    add_products(&t, &f->b, &r.x, &f->c, &r.v);
    divide_exactly(&e, &t, &f->a);
    multiply(&t, &e, &r.w);
    subtract(&s, &t, &f->b);
    divide_exactly(&g, &s, &r.v);
    /* (x² + e v, 2 (e w + x y) - b, y² + g w) */
    form square;
    multiply(&s, &r.x, &r.y);
    add(&t, &t, &s);
    subtract(&s, &t, &f->b);
    add(&square.b, &s, &t);
    add_products(&square.a, &r.x, &r.x, &e, &r.v);
    add_products(&square.c, &r.y, &r.y, &g, &r.w);
    return reduce(f, &square);
}

/* The state of NUCOMP before its partial gcd. */
typedef struct {
    number a1, a2, c2, s, n, w;
} composition;

/*
 * For d = gcd(a1, a2) > 1 and g s + z d = d1 = gcd(s, d): w becomes w z - g c2, and d1 moves from a1 and a2 into c2, after which the formulas
 * are those of coprime forms.
 */
static bool remove_common_factor(composition *k, limb gcd)
{
    number d, d1, g, z, t, sum;
    set_word(&d, gcd);
    modulo(&t, &k->s, &d);
    set_word(&d1, extended_gcd(&g, &d, &t));
    if (d1.size == 0)
        return false;
    negate(&g);
    multiply(&t, &g, &k->s);
    add(&t, &t, &d1);
    divide_exactly(&z, &t, &d);
    add_products(&sum, &k->w, &z, &g, &k->c2);
    if (d1.limbs[0] != 1) {
        divide_exactly(&t, &k->a1, &d1);
        copy(&k->a1, &t);
        divide_exactly(&t, &k->a2, &d1);
        copy(&k->a2, &t);
        multiply(&t, &k->c2, &d1);
        copy(&k->c2, &t);
    }
    modulo(&k->w, &sum, &k->a1);
    return true;
}

/* s = (b1 + b2) / 2, n = b2 - s, w = -n / a2 modulo a1 */
static bool start_composition(composition *k, const form *f1, const form *f2)
{
    number u, t;
    if (!is_short_and_positive(&f1->a) || !is_short_and_positive(&f2->a))
        return false;
    limb gcd = extended_gcd(&u, &f1->a, &f2->a);
    if (gcd == 0)
        return false;
    copy(&k->a1, &f1->a);
    copy(&k->a2, &f2->a);
    copy(&k->c2, &f2->c);
    add(&k->s, &f1->b, &f2->b);
    halve(&k->s);
    subtract(&k->n, &f2->b, &k->s);
    multiply(&t, &u, &k->n);
    negate(&t);
    modulo(&k->w, &t, &k->a1);
    return gcd == 1 || remove_common_factor(k, gcd);
}

/* Sets f to the reduced product of f and `other`, whose c is not read. Returns false if Java must do it. */
bool forms_multiply(form *f, const form *other, int floor_bits)
{
    composition k;
    rows r;
    if (!start_composition(&k, other, f)
        || !partial_gcd(&r, &k.a1, &k.w, (bit_length(&k.a1) - bit_length(&k.a2)) / 2 + floor_bits))
        return false;
    /* p = (a2 x + n v) / a1, e = (s x + c2 v) / a1 */
    number p, e, g, h, q, t;
    add_products(&t, &k.a2, &r.x, &k.n, &r.v);
    divide_exactly(&p, &t, &k.a1);
    add_products(&t, &k.s, &r.x, &k.c2, &r.v);
    divide_exactly(&e, &t, &k.a1);
    /* h = (p y + n) / x, g = (e w - s) / v */
    form product;
    multiply(&product.b, &p, &r.y);
    add(&t, &product.b, &k.n);
    divide_exactly(&h, &t, &r.x);
    multiply(&q, &e, &r.w);
    subtract(&t, &q, &k.s);
    divide_exactly(&g, &t, &r.v);
    /* (x p + e v, 2 (p y + e w) - b1, y h + g w) */
    add(&q, &q, &product.b);
    subtract(&t, &q, &other->b);
    add(&product.b, &t, &q);
    add_products(&product.a, &r.x, &p, &e, &r.v);
    add_products(&product.c, &r.y, &h, &g, &r.w);
    return reduce(f, &product);
}

/* Squares f up to `times` times and returns the count. It stops before a squaring that Java must do. */
long forms_square(form *f, long times, int floor_bits)
{
    long done = 0;
    while (done < times && nudupl(f, floor_bits))
        done++;
    return done;
}

/* Returns whether the CPU has the instructions that this library is compiled for. */
__attribute__((target("no-bmi2,no-lzcnt"))) bool forms_supported(void)
{
    unsigned a, b, c, d;
    return __get_cpuid_count(7, 0, &a, &b, &c, &d) && (b & bit_BMI2) && __get_cpuid(0x80000001, &a, &b, &c, &d) && (c & bit_LZCNT);
}

/* Intel CPUs gained a fast divider with Ice Lake, together with GFNI. */
static bool is_intel_before_ice_lake(void)
{
    unsigned a, b, c, d;
    return __get_cpuid(0, &a, &b, &c, &d) && b == signature_INTEL_ebx && __get_cpuid_count(7, 0, &a, &b, &c, &d) && !(c & bit_GFNI);
}

/* Call this once, before any squaring or multiplication. */
void forms_start(const neighbours *table)
{
    __builtin_memcpy(farey_table, table, sizeof(farey_table));
    divides_words_slowly = is_intel_before_ice_lake();
}
