// SPDX-License-Identifier: Apache-2.0
/*
 * Computes many Euclidean steps from the leading 127 bits of two numbers. LehmerMatrix.java explains the method and its
 * bounds.
 */
#pragma once
#include "number.h"

#define INDEX_BITS 11
#define FIRST_ROUND_FLOOR (1L << 32)
#define SECOND_ROUND_FLOOR (1L << 33)
/* This close to the floor, another entry usually overshoots it and wastes a division. */
#define HEADROOM_BITS 6

/* An entry of FareyTable.java. */
typedef struct {
    uint16_t p1, q1, p2, q2;
} neighbours;

static neighbours farey_table[1 << INDEX_BITS];

/* x' = a x - b y and y' = d y - c x, with ad - bc = 1 and entries below 2^62. */
typedef struct {
    limb a, b, c, d;
} matrix;

static inline long max(long x, long y)
{
    return x > y ? x : y;
}

static bool divides_words_slowly;

/* Divides words below 2^63 with a quotient below 2^52. The result may be one too large. */
static inline limb rough_quotient(limb x, limb y)
{
    return divides_words_slowly ? (limb)(long)((double)(long)x / (double)(long)y) : x / y;
}

static inline bool is_identity(matrix m)
{
    return (m.b | m.c) == 0;
}

/* Reduces two words below 2^63, keeping both at least `floor`. A thorough round finishes with single steps. */
static inline __attribute__((always_inline)) matrix lehmer_round(limb x, limb y, limb floor, bool thorough)
{
    limb ab = 1, cd = 1L << 32;
    if (x < floor || y < floor)
        return (matrix){1, 0, 0, 1};
    do {
        limb ratio = rough_quotient(x, (y >> INDEX_BITS) + 1);
        const neighbours *entry = &farey_table[ratio % (1 << INDEX_BITS)];
        limb q = ratio >> INDEX_BITS, r = x - q * y;
        long next_x = entry->q1 * r - entry->p1 * y;
        long next_y = entry->p2 * y - entry->q2 * r;
        if (next_x < (long)floor || next_y < (long)floor)
            break;
        x = next_x;
        y = next_y;
        limb row = ab + q * cd;
        ab = entry->q1 * row + entry->p1 * cd;
        cd = entry->p2 * cd + entry->q2 * row;
    } while ((x | y) >> HEADROOM_BITS >= floor);
    if (thorough || ab == 1) {
        while (x % y >= floor) {
            ab += x / y * cd;
            x %= y;
            if (y % x < floor)
                break;
            cd += y / x * ab;
            y %= x;
        }
    }
    return (matrix){(uint32_t)ab, ab >> 32, (uint32_t)cd, cd >> 32};
}

/* The larger of x and y has 127 bits. No remainder's high word falls below `floor_high`. */
static inline __attribute__((always_inline)) matrix lehmer_matrix(double_limb x, double_limb y, long floor_high)
{
    bool last = floor_high > FIRST_ROUND_FLOOR;
    matrix m = lehmer_round(x >> 64, y >> 64, max(FIRST_ROUND_FLOOR, floor_high), last);
    if (last || is_identity(m))
        return m;
    double_limb r = m.a * x - m.b * y, s = m.d * y - m.c * x;
    int shift = __builtin_clzl((r | s) >> 64) - 1;
    if (shift <= 0)
        return m;
    long floor = floor_high >= 1L << (62 - shift) ? INT64_MAX : floor_high << shift;
    matrix n = lehmer_round(r << shift >> 64, s << shift >> 64, max(SECOND_ROUND_FLOOR, floor), floor > SECOND_ROUND_FLOOR);
    return (matrix){n.a * m.a + n.b * m.c, n.a * m.b + n.b * m.d, n.c * m.a + n.d * m.c, n.c * m.b + n.d * m.d};
}
