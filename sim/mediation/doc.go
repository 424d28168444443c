// Package mediation has no code. The packages below it turn a spreadsheet of positions into a scenario, and a scenario
// into a briefing.
// This package serves the parley command. To play a scenario, use [github.com/parley-sim/parley/sim].
//
// "parley import" starts at editor.ImportFile, because the editor imports spreadsheets too:
//
//  1. Package workbook reads the cells of an .xlsx file, and package grid those of a CSV file.
//  2. Package positions detects the layout: by the command's flags, then by the headings, and last by the cells.
//  3. It writes each party's positions as a policy. If the spreadsheet has no plan, it adds a placeholder plan, and a
//     mediator who proposes it.
//
// "parley export" reads only the scenario, and starts at briefing.Write:
//
//  1. The script runs without Raft, once with the policies and once without them. A scripted vote is a fact, but a
//     policy's vote is an assumption. If only the first run adopts a plan, the briefing cannot state that as a fact.
//  2. Package standing works out each party's position on each plan.
//  3. Package feasible searches for values that would be adopted, or else for the concessions that would allow a deal.
//  4. Package briefing turns this data into sentences, and package document formats them as HTML, Markdown or Word.
package mediation
