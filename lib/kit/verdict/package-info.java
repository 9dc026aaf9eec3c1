/** Classifies why a check or a case failed: the server, the machine or the user. Internal. */
package kit.verdict;
