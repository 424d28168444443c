# Exercise 9: Draft the plan
# Predict before you run anything: write each answer after its colon.

# How many points is the first draft worth to Amber?
#   a whole number
amber: 60

# Which of the three capitals would accept the first draft?
#   nobody       none of them
#   amber        only Amber
#   cedar        only Cedar
accepts: nobody

# One term can be changed so that all three capitals gain. Which one?
#   watch        who watches the truce
#   prisoners    how many prisoners return
#   length       how long the truce lasts
#   border       what may pass the border
free: length
