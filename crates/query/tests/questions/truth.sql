-- Statements that DuckDB answers from the raw rows. `n` and `m` are counts. One that names no day of October reads November.
SELECT district, COUNT(DISTINCT subscriber_id) AS n FROM stay GROUP BY district
SELECT from_district, to_district, SUM(observed) AS n FROM trip WHERE from_district < to_district GROUP BY 1, 2
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE site LIKE '%bbc%'
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE upper(site) NOT LIKE 'BBC%' AND hour % 2 = 0
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE site = 'itpro.co.uk' OR hour > 12
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE NOT (site = 'bbc.co.uk' AND hour < 9)
SELECT CASE WHEN hour < 9 THEN 'early' ELSE 'later' END, COUNT(DISTINCT subscriber_id) AS n FROM visit GROUP BY 1
SELECT CASE WHEN hour < 9 THEN 'early' END, site, COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE site IN ('bbc.co.uk', 'itpro.co.uk') GROUP BY 1, 2
SELECT left(district, 1) < 'S', COUNT(DISTINCT subscriber_id) AS n FROM presence GROUP BY 1
SELECT extract(dow FROM day) IN (0, 6), COUNT(DISTINCT subscriber_id) AS n FROM presence GROUP BY 1
SELECT CASE WHEN gender = 'F' AND district = 'SG19' THEN 'target' ELSE 'rest' END, COUNT(*) AS n FROM subscriber GROUP BY 1
SELECT gender || ' ' || district, COUNT(*) AS n FROM subscriber GROUP BY 1
SELECT district, COUNT(*) FILTER (WHERE gender = 'F') AS n, COUNT(*) AS m FROM subscriber GROUP BY 1
SELECT SUM(CASE WHEN gender = 'M' THEN 1 ELSE 0 END) AS n FROM subscriber
SELECT COUNT(DISTINCT CASE WHEN hour > 12 THEN subscriber_id END) AS n FROM visit
SELECT part, COUNT(DISTINCT subscriber_id) AS n FROM (SELECT subscriber_id, hour >= 9 AS part FROM visit) v GROUP BY part
SELECT p.district, COUNT(DISTINCT p.subscriber_id) AS n FROM presence p JOIN subscriber s ON p.subscriber_id = s.subscriber_id WHERE p.district <> s.district GROUP BY 1
SELECT from_district || ' to ' || to_district, COUNT(DISTINCT subscriber_id) AS n FROM trip GROUP BY 1
SELECT from_district >= to_district, COUNT(DISTINCT subscriber_id) AS n FROM trip WHERE from_district IS NOT NULL AND to_district IS NOT NULL GROUP BY 1
-- Cohorts.
SELECT site, COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'itpro.co.uk') GROUP BY 1
SELECT gender, COUNT(*) AS n FROM subscriber WHERE subscriber_id NOT IN (SELECT subscriber_id FROM visit WHERE site LIKE 'bbc%') GROUP BY 1
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit v WHERE EXISTS (SELECT 1 FROM trip t WHERE t.subscriber_id = v.subscriber_id AND t.to_district = 'PE28')
SELECT COUNT(DISTINCT subscriber_id) AS n FROM stay s WHERE NOT EXISTS (SELECT 1 FROM visit v WHERE v.subscriber_id = s.subscriber_id AND v.day = DATE '2026-11-01')
SELECT b.site, COUNT(DISTINCT b.subscriber_id) AS n FROM visit a JOIN visit b ON a.subscriber_id = b.subscriber_id WHERE a.site = 'itpro.co.uk' AND b.site <> 'itpro.co.uk' GROUP BY 1
WITH readers AS (SELECT DISTINCT subscriber_id FROM visit WHERE site = 'theregister.co.uk') SELECT district, COUNT(DISTINCT subscriber_id) AS n FROM stay JOIN readers USING (subscriber_id) GROUP BY 1
SELECT COUNT(DISTINCT subscriber_id) AS n FROM presence WHERE day = DATE '2026-11-02' AND subscriber_id IN (SELECT subscriber_id FROM presence WHERE day = DATE '2026-11-01')
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE subscriber_id IN (SELECT subscriber_id FROM subscriber WHERE gender = 'M') AND subscriber_id IN (SELECT subscriber_id FROM stay WHERE district = 'PE28')
SELECT gender, COUNT(*) AS n FROM subscriber s LEFT JOIN visit v ON v.subscriber_id = s.subscriber_id AND v.hour > 9 WHERE v.subscriber_id IS NULL GROUP BY 1
SELECT COUNT(*) AS n FROM (SELECT subscriber_id FROM stay EXCEPT SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk') x
SELECT COUNT(*) AS n FROM (SELECT subscriber_id FROM visit WHERE hour < 6 INTERSECT SELECT subscriber_id FROM trip WHERE to_district = 'MK44') x
-- Left joins, and cohorts within expressions.
SELECT gender, COUNT(DISTINCT v.subscriber_id) AS n, COUNT(DISTINCT s.subscriber_id) AS m FROM subscriber s LEFT JOIN visit v ON v.subscriber_id = s.subscriber_id AND v.site = 'itpro.co.uk' GROUP BY 1
SELECT COALESCE(v.site, 'none'), COUNT(DISTINCT s.subscriber_id) AS n FROM subscriber s LEFT JOIN visit v ON v.subscriber_id = s.subscriber_id AND v.hour > 9 AND s.gender = 'F' GROUP BY 1
SELECT COUNT(DISTINCT s.subscriber_id) AS n FROM subscriber s LEFT JOIN visit v ON v.subscriber_id = s.subscriber_id WHERE v.site IS NULL
SELECT v.site, COUNT(DISTINCT s.subscriber_id) AS n FROM subscriber s LEFT JOIN visit v ON v.subscriber_id = s.subscriber_id WHERE v.hour < 9 GROUP BY 1
SELECT district, COUNT(b.subscriber_id) AS n, COUNT(*) AS m FROM subscriber s LEFT JOIN (SELECT DISTINCT subscriber_id FROM visit WHERE site = 'bbc.co.uk') b ON b.subscriber_id = s.subscriber_id GROUP BY 1
SELECT b.subscriber_id IS NOT NULL, p.district, COUNT(DISTINCT p.subscriber_id) AS n FROM presence p LEFT JOIN visit b ON b.subscriber_id = p.subscriber_id AND b.site = 'theregister.co.uk' GROUP BY 1, 2
SELECT site, COUNT(*) AS n FROM (SELECT DISTINCT v.subscriber_id, v.site FROM visit v LEFT JOIN presence p ON p.subscriber_id = v.subscriber_id WHERE p.district = 'PE28') x GROUP BY 1
SELECT CASE WHEN subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'itpro.co.uk') THEN 'reader' ELSE 'other' END, gender, COUNT(*) AS n FROM subscriber GROUP BY 1, 2
SELECT CASE WHEN a AND b THEN 'both' WHEN a THEN 'first' WHEN b THEN 'second' ELSE 'none' END, COUNT(*) AS n FROM (SELECT subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk') AS a, EXISTS (SELECT 1 FROM presence p WHERE p.subscriber_id = s.subscriber_id AND p.district = 'PE28') AS b FROM subscriber s) x GROUP BY 1
SELECT gender, COUNT(*) FILTER (WHERE subscriber_id NOT IN (SELECT subscriber_id FROM visit WHERE hour > 9)) AS n, SUM(CASE WHEN subscriber_id IN (SELECT subscriber_id FROM visit WHERE hour < 6) THEN 1 ELSE 0 END) AS m FROM subscriber GROUP BY 1
-- Groups of two views.
SELECT p.district, v.site, COUNT(DISTINCT v.subscriber_id) AS n FROM visit v JOIN presence p ON p.subscriber_id = v.subscriber_id WHERE p.district IN ('MK44', 'PE28') GROUP BY 1, 2
SELECT a.site, b.site, COUNT(DISTINCT a.subscriber_id) AS n FROM visit a JOIN visit b ON a.subscriber_id = b.subscriber_id WHERE a.site IN ('bbc.co.uk', 'itpro.co.uk') AND a.site < b.site GROUP BY 1, 2
SELECT p.district, CAST(round(COUNT(*) / 10.0) AS bigint) AS n FROM visit v JOIN (SELECT DISTINCT subscriber_id, district FROM presence WHERE district IN ('SG19', 'MK44')) p ON p.subscriber_id = v.subscriber_id GROUP BY 1
-- Rows and totals of each person.
SELECT site, COUNT(*) AS n FROM (SELECT DISTINCT subscriber_id, site FROM visit) x GROUP BY 1
SELECT gender, CAST(round(AVG(visits) * 100) AS bigint) AS n, COUNT(*) AS m FROM (SELECT v.subscriber_id, gender, COUNT(*) AS visits FROM visit v JOIN subscriber s ON s.subscriber_id = v.subscriber_id GROUP BY 1, 2) x GROUP BY 1
SELECT CAST(round(SUM(visits) / 10.0) AS bigint) AS n FROM (SELECT subscriber_id, site, COUNT(*) AS visits FROM visit GROUP BY 1, 2) x
SELECT b, i, COUNT(*) AS n FROM (SELECT subscriber_id, MAX(CASE WHEN site = 'bbc.co.uk' THEN 1 ELSE 0 END) AS b, MAX(CASE WHEN hour > 9 THEN 1 ELSE 0 END) AS i FROM visit GROUP BY 1) x GROUP BY 1, 2
SELECT SUM(b) AS n, COUNT(*) AS m FROM (SELECT subscriber_id, MAX(CASE WHEN site = 'itpro.co.uk' THEN 1 ELSE 0 END) AS b FROM visit WHERE hour < 9 GROUP BY 1) x
-- Shares, written lists, and lists from answers.
SELECT district, CAST(round(1000 * AVG(CASE WHEN gender = 'F' THEN 1.0 ELSE 0 END)) AS bigint) AS n, SUM((gender = 'F')::int) AS m FROM subscriber WHERE district <> 'PE28' GROUP BY 1
SELECT CAST(round(1000 * AVG(CASE WHEN subscriber_id IN (SELECT subscriber_id FROM visit WHERE site = 'bbc.co.uk') THEN 1 ELSE 0 END)) AS bigint) AS n FROM subscriber
SELECT k.kind, COUNT(DISTINCT subscriber_id) AS n FROM visit v JOIN (VALUES ('itpro.co.uk', 'trade'), ('theregister.co.uk', 'trade'), ('gov.uk', 'state')) k (site, kind) ON k.site = v.site GROUP BY 1
SELECT k.kind, COUNT(DISTINCT subscriber_id) AS n FROM presence p LEFT JOIN (SELECT 'MK44' AS code, 'work' AS kind UNION ALL SELECT 'PE28', 'shop') k ON p.district = k.code GROUP BY 1
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE site NOT IN (SELECT * FROM (VALUES ('bbc.co.uk')) x (site))
SELECT site, hour < 9, COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE site IN (SELECT site FROM visit GROUP BY 1 ORDER BY COUNT(DISTINCT subscriber_id) DESC LIMIT 2) GROUP BY 1, 2
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit JOIN unnest(ARRAY['itpro.co.uk', 'gov.uk']) AS k (site) USING (site)
SELECT k.site, COUNT(DISTINCT subscriber_id) AS n FROM visit v, unnest(ARRAY['itpro.co.uk', 'bbc.co.uk']) AS k (site) WHERE v.site = k.site GROUP BY 1
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE site IN (SELECT unnest(ARRAY['itpro.co.uk', 'gov.uk']))
SELECT g.h, COUNT(DISTINCT subscriber_id) AS n FROM presence p JOIN generate_series(0, 18, 6) AS g (h) ON p.hour >= g.h AND p.hour < g.h + 6 GROUP BY 1
SELECT CAST(g.d AS date), COUNT(DISTINCT subscriber_id) AS n FROM generate_series(DATE '2026-11-01', DATE '2026-11-02', INTERVAL '1 day') AS g (d) JOIN visit v ON v.day = g.d GROUP BY 1
SELECT k.kind, COUNT(DISTINCT subscriber_id) AS n FROM (VALUES ('itpro.co.uk', 'trade'), ('bbc.co.uk', 'news')) k (site, kind) LEFT JOIN visit v ON k.site = v.site GROUP BY 1
SELECT COUNT(DISTINCT subscriber_id) AS n FROM visit v WHERE EXISTS (SELECT 1 FROM (VALUES ('itpro.co.uk'), ('gov.uk')) k (site) WHERE k.site = v.site)
-- First and last days.
SELECT first_day, COUNT(*) AS n FROM (SELECT subscriber_id, MIN(day) AS first_day FROM visit GROUP BY 1) t GROUP BY 1
SELECT COUNT(*) AS n FROM (SELECT subscriber_id FROM presence GROUP BY 1 HAVING MAX(day) >= DATE '2026-11-02') t
SELECT COUNT(*) AS n FROM (SELECT subscriber_id, MIN(day) AS d FROM visit WHERE site = 'bbc.co.uk' GROUP BY 1) t WHERE d = DATE '2026-11-01'
-- Months.
SELECT day, COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE day BETWEEN '2026-10-31' AND '2027-06-30' GROUP BY 1
SELECT day, COUNT(DISTINCT subscriber_id) AS n FROM presence WHERE day BETWEEN '2026-10-01' AND '2026-11-30' GROUP BY 1
SELECT CAST(date_trunc('month', day) AS date), COUNT(DISTINCT subscriber_id) AS n FROM visit WHERE day >= '2026-10-31' GROUP BY 1
SELECT COUNT(DISTINCT subscriber_id) AS n FROM trip WHERE day = DATE '2026-10-31'
SELECT COUNT(DISTINCT subscriber_id) AS n FROM stay_site WHERE day = DATE '2026-11-03'
