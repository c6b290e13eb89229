# Released tables and a question by RPostgreSQL and dbplyr: Rscript dplyr.R HOST PORT USER PASSWORD
suppressMessages({ library(DBI); library(dplyr) })
given <- commandArgs(trailingOnly = TRUE)
open <- function(database, options = "") dbConnect(
  RPostgreSQL::PostgreSQL(), host = given[1], port = as.integer(given[2]), user = given[3], password = given[4],
  dbname = database, options = options)
released <- open("quorate")
busiest <- tbl(released, "presence") %>%
  filter(!is.na(people)) %>%
  group_by(hour) %>%
  summarise(people = sum(people, na.rm = TRUE), mean = mean(people, na.rm = TRUE)) %>%
  collect()
# The quietest hours of the night may be hidden.
stopifnot(7:22 %in% busiest$hour, !anyDuplicated(busiest$hour), busiest$people > 0)
share <- dbGetQuery(released, "select sum(people_lo) / sum(people) as share from presence")$share
stopifnot(share > 0, share < 1)
asked <- open("protected", "-c quorate.purpose=transport")
people <- tbl(asked, "subscriber") %>% group_by(gender) %>% summarise(people = n_distinct(subscriber_id)) %>% collect()
stopifnot(nrow(people) > 1, people$people > 50)
cat(paste(R.version$major, R.version$minor, sep = "."), "dbplyr", format(packageVersion("dbplyr")))
