// SPDX-License-Identifier: Apache-2.0
/* Signed integers of bounded size, like Register.java. Only sums and differences may alias an operand. */
#pragma once
#include "mpn.h"
#include <stdbool.h>

/*
 * The longest accepted coefficient: half the longest discriminant, plus a margin for c. Both constants must match
 * NativeForms.java.
 */
#define COEFFICIENT_LIMBS 34
/* No formula multiplies more than four coefficients and a few words, even where the divisions between them shorten nothing. */
#define CAPACITY_LIMBS (4 * COEFFICIENT_LIMBS + 16)

typedef unsigned __int128 double_limb;

/* The highest of `size` limbs is not 0. Zero may have either sign. */
typedef struct {
    int32_t size;
    bool negative;
    limb limbs[CAPACITY_LIMBS];
} number;

static inline void trim(number *r, long size)
{
    while (size > 0 && r->limbs[size - 1] == 0)
        size--;
    r->size = size;
}

static inline void set_word(number *r, limb word)
{
    r->limbs[0] = word;
    r->size = word != 0;
    r->negative = false;
}

static inline void copy(number *r, const number *x)
{
    __builtin_memcpy(r->limbs, x->limbs, x->size * sizeof(limb));
    r->size = x->size;
    r->negative = x->negative;
}

static inline void negate(number *r)
{
    r->negative = !r->negative;
}

static inline long bit_length(const number *x)
{
    return x->size == 0 ? 0 : 64L * x->size - __builtin_clzl(x->limbs[x->size - 1]);
}

static inline int compare_magnitudes(const number *x, const number *y)
{
    if (x->size != y->size)
        return x->size - y->size;
    for (long i = x->size - 1; i >= 0; i--)
        if (x->limbs[i] != y->limbs[i])
            return x->limbs[i] > y->limbs[i] ? 1 : -1;
    return 0;
}

static inline void add_with_sign(number *r, const number *x, const number *y, bool y_negative)
{
    bool in_order = compare_magnitudes(x, y) >= 0;
    const number *large = in_order ? x : y, *small = in_order ? y : x;
    long size = large->size;
    if (x->negative == y_negative) {
        r->limbs[size] = mpn_add(r->limbs, large->limbs, size, small->limbs, small->size);
        r->size = size + r->limbs[size];
    } else {
        mpn_sub(r->limbs, large->limbs, size, small->limbs, small->size);
        trim(r, size);
    }
    r->negative = in_order ? x->negative : y_negative;
}

static inline void add(number *r, const number *x, const number *y)
{
    add_with_sign(r, x, y, y->negative);
}

static inline void subtract(number *r, const number *x, const number *y)
{
    add_with_sign(r, x, y, !y->negative);
}

static inline void halve(number *r)
{
    if (r->size > 0)
        mpn_rshift(r->limbs, r->limbs, r->size, 1);
    trim(r, r->size);
}

static inline void multiply(number *r, const number *x, const number *y)
{
    const number *longer = x->size >= y->size ? x : y, *shorter = x->size >= y->size ? y : x;
    if (shorter->size == 0) {
        set_word(r, 0);
        return;
    }
    if (x == y)
        mpn_sqr(r->limbs, x->limbs, x->size);
    else
        mpn_mul(r->limbs, longer->limbs, longer->size, shorter->limbs, shorter->size);
    long size = x->size + y->size;
    r->size = size - (r->limbs[size - 1] == 0);
    r->negative = x->negative != y->negative;
}

/* r = p q + x y */
static inline void add_products(number *r, const number *p, const number *q, const number *x, const number *y)
{
    number second;
    multiply(r, p, q);
    multiply(&second, x, y);
    add(r, r, &second);
}

/* q = n / d for d != 0. If d does not divide n, q is arbitrary but no longer than n. */
static inline void divide_exactly(number *q, const number *n, const number *d)
{
    if (n->size < d->size) {
        set_word(q, 0);
        return;
    }
    mpn_divexact(q->limbs, n->limbs, n->size, d->limbs, d->size);
    trim(q, n->size - d->size + 1);
    q->negative = n->negative != d->negative;
}

/* r = n mod m, in [0, m), for m > 0. */
static inline void modulo(number *r, const number *n, const number *m)
{
    if (n->size < m->size) {
        copy(r, n);
    } else {
        limb quotient[CAPACITY_LIMBS];
        mpn_tdiv_qr(quotient, r->limbs, 0, n->limbs, n->size, m->limbs, m->size);
        trim(r, m->size);
    }
    r->negative = false;
    if (n->negative && r->size > 0)
        subtract(r, m, r);
}
