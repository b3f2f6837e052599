// SPDX-License-Identifier: Apache-2.0
/* Gauss reduction, like Reduction.java, for forms that are almost reduced. */
#pragma once
#include "number.h"

#define MOST_REDUCTION_STEPS 32
#define WORD_QUOTIENT_BITS 30

typedef struct {
    number a, b, c;
} form;

static inline bool is_short_and_positive(const number *x)
{
    return x->size > 0 && x->size <= COEFFICIENT_LIMBS && !x->negative;
}

/* Returns the magnitude shifted right, which must have 1 to 64 bits. */
static inline limb bits_from(const number *x, long shift)
{
    long i = shift / 64;
    double_limb high = i + 1 < x->size ? x->limbs[i + 1] : 0;
    return (high << 64 | x->limbs[i]) >> shift % 64;
}

/* b' = b - 2qa and c' = c - q (b - qa), for |b| > a and q near b / 2a. Returns false if q is too long. */
static inline bool shorten_middle(const number *a, number *b, number *c)
{
    long bits = bit_length(b), shift = bits > 62 ? bits - 62 : 0;
    if (bits - bit_length(a) >= WORD_QUOTIENT_BITS)
        return false;
    number q, qa, product;
    set_word(&q, (bits_from(b, shift) / bits_from(a, shift) + 1) / 2);
    q.negative = b->negative;
    multiply(&qa, &q, a);
    subtract(b, b, &qa);
    multiply(&product, &q, b);
    subtract(c, c, &product);
    subtract(b, b, &qa);
    return true;
}

/* Sets r to the reduced form of f, and overwrites f. On failure, returns false and leaves r unchanged. */
static bool reduce(form *r, form *f)
{
    number *a = &f->a, *b = &f->b, *c = &f->c;
    for (int step = 0; step < MOST_REDUCTION_STEPS && is_short_and_positive(a) && is_short_and_positive(c); step++) {
        int ends = compare_magnitudes(a, c), middle = compare_magnitudes(b, a);
        if (ends > 0) {
            number *smaller = c;
            c = a;
            a = smaller;
            negate(b);
        } else if (middle > 0) {
            if (!shorten_middle(a, b, c))
                return false;
        } else {
            b->negative &= ends != 0 && middle != 0;
            copy(&r->a, a);
            copy(&r->b, b);
            copy(&r->c, c);
            return true;
        }
    }
    return false;
}
