/** The entry point of {@code --simulate}, for plain cases and for hunts. */
package hunt.simulated.entry;
