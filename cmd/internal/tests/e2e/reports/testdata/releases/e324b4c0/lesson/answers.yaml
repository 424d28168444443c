# Exercise 9: Draft the plan
# Predict before you run anything: write each answer after its colon.

# What is the draft worth to Amber, as it is proposed?
#   a whole number
amber: 60

# Which of the three would accept the draft?
#   nobody       none of them
#   amber        Amber alone
#   cedar        Cedar alone
accepts: nobody

# Which one term can be changed so that everybody gains?
#   watch        who watches
#   prisoners    how many return
#   length       how long the truce lasts
#   border       what passes the border
free: length
