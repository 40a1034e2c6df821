/** Export, import and the console's view of the znodes. */
package io.arkeeper.systemtest.data;
