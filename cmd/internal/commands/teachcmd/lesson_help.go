package teachcmd

const lessonHelp = `Lists, starts and grades exercises on negotiation and Raft.

Examples:
  parley lesson              list the exercises
  parley lesson start 1      start exercise 1 (or "parley lesson 1")
  parley lesson report submissions.zip --exercise 3 --csv class.csv

Commands for students:
  start N [DIR]   create a directory with the files for exercise N; N can
                  also be a custom exercise's directory or packed file
  brief [DIR]     show the task again
  check [DIR]     run your files and grade them
  hint [DIR]      show the next hint
  solution [DIR]  save the solution; the class report shows that you used it,
                  and unanswered questions then earn half credit
For the last four, DIR defaults to the current directory or its one exercise.

Commands for teachers:
  notes N         show an exercise's purpose, timing and debriefing notes;
                  for a puzzle such as P4, also a solution and the answer
  report DIR...   grade all submissions in a directory or a zip file
  new DIR         create a custom exercise from a template
  check DIR       check that its starting files fail and its solution passes
  pack DIR        pack it into one file, which also opens in the browser
Grading, Moodle, Canvas and the columns of --csv: docs/teachers/marking.md

Exit status:
  0  success; for check and report, all work passed
  1  some work did not pass
  2  invalid arguments or files, or some work could not be graded
  3  the files could not be run for a technical reason`
