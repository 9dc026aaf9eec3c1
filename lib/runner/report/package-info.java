/** What a run leaves for people and for CI: report.html, summary.md and junit.xml, made from the results of its cases. Cases do not use it. */
package runner.report;
