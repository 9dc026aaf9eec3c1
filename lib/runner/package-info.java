/**
 * The commands behind run_all.java: which cases run, in which workers, and what is known of them. Also the proof that checks can fail.
 *
 * <p>Cases do not use it; they run without it, too.
 */
package runner;
