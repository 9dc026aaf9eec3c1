/** The {@code casebook} command: its subcommands, help and completion. Each subcommand lives beside its work. */
package runner.commands;
