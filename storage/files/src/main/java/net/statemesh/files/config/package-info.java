// SPDX-License-Identifier: Apache-2.0
/** The configuration files and error codes of the file system's processes. */
@NullMarked
package net.statemesh.files.config;

import org.jspecify.annotations.NullMarked;
