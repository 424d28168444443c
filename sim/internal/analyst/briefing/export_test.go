package briefing

var PlayScriptFirst = playScriptFirst
