// SPDX-License-Identifier: Apache-2.0
/** The product as an OCI image, for a zone that runs as pods: a Java runtime, the libraries that it needs, our jars, and nothing else. */
@NullMarked
package net.statemesh.launcher.image;

import org.jspecify.annotations.NullMarked;
