package teachcmd

const lessonHelp = `Lists, starts and grades exercises on negotiation and Raft. Teachers can also
grade a whole class and write custom exercises.

Examples:
  parley lesson              list the exercises
  parley lesson start 1      start exercise 1 (or "parley lesson 1")
  parley lesson check        grade your work
  parley lesson report submissions.zip --exercise 3 --csv class.csv

Commands for students:
  start N [DIR]   create a directory with the files for exercise N; N can
                  also be a custom exercise's directory or packed file
  brief [DIR]     show the task again
  check [DIR]     run your files and grade them
  hint [DIR]      show the next hint
  solution [DIR]  save the solution; the class report shows that you used it,
                  and unanswered questions then earn half credit
For the last four, DIR defaults to the current directory, or to the only
exercise in it.

Commands for teachers:
  notes N         show an exercise's purpose, timing and debriefing notes;
                  for a puzzle such as P4, also a solution and the answer
  report DIR...   grade all submissions in a directory, or in a zip file
                  downloaded from Moodle or Canvas
  new DIR         create a custom exercise from a template
  check DIR       check that its starting files fail and its solution passes
  pack DIR        pack it into one file, which also opens in the browser

How "report" handles unusual submissions:
  - A blank prediction loses only that question's points ("16 …"). Work with
    no prediction and an unchanged scenario gets 0 points.
  - A mistyped answer loses only that question's points. The score gets a
    question mark ("16 ?"), the error is listed under "Not graded", and the
    exit status is 2. "check" rejects such an answer without a penalty.
  - A scenario with a syntax error is reported in the same way. It loses the
    points of the checks, and keeps those of the predictions.
  - If the submitted files fail but an earlier check passed, the files saved
    by that check are run too. The better result counts, with a remark.
  - A zip file counts as the directory inside it. Password-protected zip
    files, tar, RAR and 7z are not supported, and the report names them.
  - A PDF, a text file, a damaged zip file or a directory without lesson.json
    earns no points on its own, and the report gives the reason.
  - Renamed files such as talks-1.yaml or "answers (2).yaml" still count. If
    the original is there too, it counts, and a remark names the copies.
  - With several copies of an exercise, the best counts, with a remark.
  - Saved files with the same student name share one row, with the best
    points and a note. To separate them, change "student" in one file.
  - Scenarios are graded in the exercise's "format". Students are told if
    their file specifies a different one.

In a Moodle or Canvas download:
  - Each student who submitted has one row. Students with the same name are
    told apart by their numbers.
  - Unreadable work beside graded work gets a remark, and exit status 2.

In a download, or with --students-at:
  - A file with another student's name in it counts, and that name is shown.
  - An exact copy of a classmate's checked work counts, with a remark for
    both students. A modified copy is not detected.

--csv writes one row per student and exercise in a download. Elsewhere, each
copy of an exercise and each unreadable submission has a row, and "notes"
says which copy counts. If --exercise selects exercises, every student with
readable work has one row for each, with 0 points if it was not submitted.
The columns are:
  student, student_id  the name and, in a download, the platform's number
  exercise, title      what was submitted; exercise is 0 if unknown
  folder               where the submission is
  passed, points, of   the result of the submitted or last passing files
  reason               each wrong prediction, and each failed check with its
                       feedback
  error                why the work or an answer could not be graded
  notes, version       the remarks, and whether the student had an earlier
                       version of your exercise
  checks, hints, solution_used, passed_at, first_predictions
                       how the student worked; in the editor, revealing the
                       plans that would pass counts as a hint
  text_ID              the answer to free-text question ID
  address              for puzzles, the part of the URL after #stage=
  total                the student's total, repeated in each row

Exit status:
  0  success; for check and report, all work passed
  1  some work did not pass
  2  invalid arguments or files, or some work could not be graded
  3  the files could not be run for a technical reason`
