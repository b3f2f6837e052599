// SPDX-License-Identifier: Apache-2.0
/*
 * Declares the libgmp.so.10 functions in use, so that the build needs no GMP headers. Source: GNU MP manual, "Low-level
 * Functions".
 */
#pragma once
#include <stdint.h>

typedef uint64_t limb;

limb mpn_add(limb *r, const limb *x, long xn, const limb *y, long yn) __asm__("__gmpn_add");
limb mpn_sub(limb *r, const limb *x, long xn, const limb *y, long yn) __asm__("__gmpn_sub");
limb mpn_rshift(limb *r, const limb *x, long n, unsigned bits) __asm__("__gmpn_rshift");
limb mpn_mul(limb *r, const limb *x, long xn, const limb *y, long yn) __asm__("__gmpn_mul");
void mpn_sqr(limb *r, const limb *x, long n) __asm__("__gmpn_sqr");
void mpn_tdiv_qr(limb *q, limb *r, long zero, const limb *n, long nn, const limb *d, long dn) __asm__("__gmpn_tdiv_qr");
void mpn_divexact(limb *q, const limb *n, long nn, const limb *d, long dn) __asm__("__gmpn_divexact");
