// SPDX-License-Identifier: Apache-2.0
/* Euclid's algorithm on |p| and |q|, like Euclid.java. These functions fail if a step needs long division. */
#pragma once
#include "lehmer.h"

/* Below this, single steps finish a gcd faster than a matrix. */
#define SHORT_REMAINDER (1 << 16)

/*
 * x = -v |q| and y = w |q| modulo p. During the steps, x.size applies to both remainders and v.size to both cofactors.
 */
typedef struct {
    number x, y, v, w;
} rows;

static inline void copy_padded(number *r, const number *x, long size)
{
    copy(r, x);
    r->negative = false;
    while (r->size < size)
        r->limbs[r->size++] = 0;
}

static inline void start_rows(rows *e, const number *p, const number *q)
{
    copy_padded(&e->x, p, q->size);
    copy_padded(&e->y, q, p->size);
    set_word(&e->v, 0);
    set_word(&e->w, 1);
    e->v.size = 1;
}

static inline void transform_remainders(rows *e, matrix m)
{
    limb *x = e->x.limbs, *y = e->y.limbs;
    long size = e->x.size;
    __int128 next_x = 0, next_y = 0;
    for (long i = 0; i < size; i++) {
        next_x = (double_limb)m.a * x[i] - (double_limb)m.b * y[i] + (next_x >> 64);
        next_y = (double_limb)m.d * y[i] - (double_limb)m.c * x[i] + (next_y >> 64);
        x[i] = next_x;
        y[i] = next_y;
    }
    /* entries are shorter than a limb, so the size shrinks by at most one */
    e->x.size = size - ((x[size - 1] | y[size - 1]) == 0);
}

static inline void transform_cofactors(rows *e, matrix m)
{
    limb *v = e->v.limbs, *w = e->w.limbs;
    long size = e->v.size;
    double_limb next_v = 0, next_w = 0;
    for (long i = 0; i < size; i++) {
        next_v = (double_limb)m.a * v[i] + (double_limb)m.b * w[i] + (next_v >> 64);
        next_w = (double_limb)m.c * v[i] + (double_limb)m.d * w[i] + (next_w >> 64);
        v[i] = next_v;
        w[i] = next_w;
    }
    v[size] = next_v >> 64;
    w[size] = next_w >> 64;
    e->v.size = size + ((v[size] | w[size]) != 0);
}

static inline int leading_zeros(const rows *e)
{
    return __builtin_clzl(e->x.limbs[e->x.size - 1] | e->y.limbs[e->x.size - 1]);
}

static inline double_limb leading_bits(const limb *x, long size, int zeros)
{
    limb second = size > 1 ? x[size - 2] : 0, third = size > 2 ? x[size - 3] : 0;
    return (((double_limb)x[size - 1] << 64 | second) << zeros | third >> 1 >> (63 - zeros)) >> 1;
}

/* Applies one Lehmer matrix. Returns false if there is none. */
static inline __attribute__((always_inline)) bool leap(rows *e, long floor_high)
{
    long size = e->x.size;
    int zeros = leading_zeros(e);
    matrix m = lehmer_matrix(leading_bits(e->x.limbs, size, zeros), leading_bits(e->y.limbs, size, zeros), floor_high);
    if (is_identity(m))
        return false;
    transform_remainders(e, m);
    transform_cofactors(e, m);
    return true;
}

/*
 * Returns gcd(p, q) for p > 0, and sets cofactor q = gcd modulo p. Returns 0 on failure, including every gcd of 2^62 or
 * more.
 */
static limb extended_gcd(number *cofactor, const number *p, const number *q)
{
    rows e;
    start_rows(&e, p, q);
    while (e.x.size > 1 || (e.x.limbs[0] | e.y.limbs[0]) >= SHORT_REMAINDER)
        if (!leap(&e, 0))
            break;
    limb x = e.x.limbs[0], y = e.y.limbs[0];
    if (e.x.size > 1 || (x | y) >> 62)
        return 0;
    matrix m = {1, 0, 0, 1};
    bool negative = !q->negative;
    while (y != 0) {
        limb quotient = x / y, remainder = x % y;
        x = y;
        y = remainder;
        m = (matrix){m.c, m.d, m.a + quotient * m.c, m.b + quotient * m.d};
        negative = !negative;
    }
    transform_cofactors(&e, m);
    trim(&e.v, e.v.size);
    copy(cofactor, &e.v);
    cofactor->negative = negative;
    return x;
}

/* Reduces p > 0 and q >= 0 to about `floor_bits` bits, with x = v q modulo p. On success, x and v are nonzero. */
static bool partial_gcd(rows *e, const number *p, const number *q, long floor_bits)
{
    start_rows(e, p, q);
    for (bool last = false; !last;) {
        long exponent = floor_bits + 63 - (64L * e->x.size - leading_zeros(e));
        long floor_high = exponent < 0 ? 0 : exponent >= 62 ? INT64_MAX : 1L << exponent;
        last = floor_high > FIRST_ROUND_FLOOR;
        if (!leap(e, floor_high) && !last)
            return false;
    }
    trim(&e->y, e->x.size);
    trim(&e->x, e->x.size);
    trim(&e->w, e->v.size);
    trim(&e->v, e->v.size);
    e->v.negative = true;
    return e->x.size > 0 && e->v.size > 0;
}
