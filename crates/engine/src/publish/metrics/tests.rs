//! Published worked examples, and identities that hold whatever the noise.

use privacy::SeededEntropy;
use publication::ANY;
use reference::Geography;
use tempfile::TempDir;

use super::*;
use crate::publish;
use measurement::count::Sealed;
use measurement::release;
use planning::policy::Policy;
use planning::product;

/// The default plan of a product, over `days` of September.
fn plan(name: &str, days: &str) -> PrivatePlan {
    let folder = TempDir::new().unwrap();
    product::write_templates(folder.path()).unwrap();
    let mut policy = Policy::read_folder(folder.path(), Geography::built_in()).unwrap();
    policy.coverage = vec!["ZE".to_owned()];
    let plan = policy.with_unlisted().unwrap().outline(name, "2026-09".parse().unwrap(), None);
    PrivatePlan { snapshot: format!("web {days}"), ..plan.unwrap() }
}

/// The sheet, manifest and metrics of a release of these exact people.
fn released(plan: &PrivatePlan, people: Vec<Vec<u32>>, seed: u64) -> (Sheet, Manifest, Metrics) {
    let root = TempDir::new().unwrap();
    let signer = ledger::CheckpointSigner::new("test", &[1; 32]).unwrap();
    let ledger = ledger::Ledger::open(&root.path().join("l"), &root.path().join("a"), signer);
    let request = ledger::ChargeRequest {
        plan: ledger::PlanHash(plan.hash().unwrap()),
        subject: plan.subject.clone(),
        period: plan.period.to_string(),
        snapshot: plan.snapshot.clone(),
        partner: "public".to_owned(),
        strata: None,
        cost: plan.cost().unwrap(),
        caps: plan.cost().unwrap(),
    };
    let receipt = ledger.unwrap().charge(request, "now").unwrap();
    let own =
        release::release(plan.clone(), Sealed::of(people), receipt, &mut SeededEntropy::new(seed));
    let own = own.unwrap();
    let (sheet, manifest) = (publish::sheet(&own), publish::manifest(&own, "r", "", "").unwrap());
    let metrics = metrics(plan, &sheet, &manifest);
    (sheet, manifest, metrics)
}

/// The metric whose name and labels are these words.
fn find(metrics: &Metrics, words: &str) -> Option<Ratio> {
    let named = |it: &Metric| {
        it.labels.iter().fold(it.name.to_string(), |all, it| format!("{all} {}", it.1))
    };
    metrics.rows.iter().find(|it| named(it) == words)?.value
}

/// Checks the metrics of exact cells: `table` has the keys and measures of `data.csv` without intervals.
fn check(product: &str, keys: usize, table: &str, expected: &[(&str, f64)]) {
    let line = |(at, line): (usize, &str)| {
        let fields: Vec<&str> = line.trim().split(',').collect();
        let (labels, numbers) = fields.split_at(1 + keys);
        let ends = if at == 0 { ["", "_lo", "_hi"] } else { [""; 3] };
        let numbers = numbers.iter().flat_map(|it| ends.map(|end| format!("{it}{end}")));
        format!("{},{},status\n", labels.join(","), numbers.collect::<Vec<_>>().join(","))
    };
    let sheet = Sheet::from_csv(table.lines().enumerate().map(line).collect::<String>().as_bytes());
    let overlap = plan("web_overlap", "1");
    let manifest = released(&overlap, vec![vec![0; 11]], 0).1;
    let metrics = metrics(&plan(product, "1-30"), &sheet.unwrap(), &manifest);
    for (words, value) in expected {
        let found = find(&metrics, words).map(|it| it.value);
        assert!(found.is_some_and(|it| (it - value).abs() < 0.006), "{words}: {found:?}");
    }
}

/// The Media Guru, answer 6947 (amic.com, 2005): reaches of 50 and 40 with a combined reach of 70.
#[test]
fn two_media_have_the_published_duplicated_exclusive_and_incremental_reach() {
    let news = "combination,news,[c]\n".repeat(7);
    let table = format!(
        "level,combination,people\n{news}combination,a,3000\ncombination,e,2000\ncombination,both,2000\ncombination,any,10000"
    );
    let expected = [
        ("reach shops amazon.co.uk", 0.5),
        ("reach shops ebay.co.uk", 0.4),
        ("reach shops", 0.7),
        ("net_reach shops amazon.co.uk ebay.co.uk", 7_000.0),
        ("duplication shops amazon.co.uk ebay.co.uk", 2_000.0),
        ("exclusive shops amazon.co.uk ebay.co.uk", 3_000.0),
        ("incremental shops amazon.co.uk ebay.co.uk", 2_000.0),
        ("unique shops ebay.co.uk", 2_000.0),
        ("stacked_incremental shops amazon.co.uk", 5_000.0),
        ("stacked_incremental shops ebay.co.uk", 2_000.0),
        ("stacked_reach shops ebay.co.uk", 7_000.0),
        // By hand: 20 of 50, and 20 of 40; 40 % is also the second's reach, so the two are independent.
        ("duplication_share shops amazon.co.uk ebay.co.uk", 0.4),
        ("duplication_share shops ebay.co.uk amazon.co.uk", 0.5),
        ("cross_visiting_index shops amazon.co.uk ebay.co.uk", 100.0),
    ];
    check("web_overlap", 1, &table, &expected);
}

/// A media planning worksheet (studylib.net/doc/8562237): reach 60 and frequency 6 are 360 GRP, with a 3+ reach of 48.
#[test]
fn a_plan_has_the_published_frequency_grp_and_effective_reach() {
    let table = "level,list,visits_at_least,people,rows
                 list,bbc,all,6000,36000
                 list,any,all,10000,[c]
                 list_visits,bbc,3,4800,[c]";
    let expected = [
        ("reach bbc", 0.6),
        ("visits_per_person bbc", 6.0),
        ("grp bbc", 360.0),
        ("reach bbc 3", 0.48),
    ];
    check("web_reach", 2, table, &expected);
}

#[test]
fn no_metric_is_a_share_of_nearly_everybody() {
    // 30 people do not use the list, and 20 of the young ones.
    let table = "level,list,age_band,people,people_lo,people_hi,status
list,bbc,all,9970,9950,9990,A
list,any,all,10000,9980,10020,A
list_age,bbc,18-24,2380,2360,2400,A
list_age,any,18-24,2400,2380,2420,A
";
    let manifest = released(&plan("web_overlap", "1"), vec![vec![0; 11]], 0).1;
    let sheet = Sheet::from_csv(table.as_bytes()).unwrap();
    let metrics = metrics(&plan("web_reach", "1-30"), &sheet, &manifest);
    assert_eq!([find(&metrics, "reach bbc"), find(&metrics, "index bbc 18-24")], [None; 2]);
    assert!(find(&metrics, "composition bbc 18-24").is_some());
}

/// Brandeo's composition index: 48 % of a site's audience and 24 % of the base are an index of 200.
#[test]
fn a_group_has_the_published_composition_and_index() {
    let table = "level,list,age_band,people
                 list,bbc,all,1000
                 list,any,all,10000
                 list_age,bbc,18-24,480
                 list_age,any,18-24,2400";
    let expected =
        [("composition bbc 18-24", 0.48), ("index bbc 18-24", 200.0), ("index any 18-24", 100.0)];
    check("web_reach", 2, table, &expected);
}

/// GoStats (2008): 100,000 monthly visitors who never return are 3,333 a day.
#[test]
fn a_month_has_the_published_average_day() {
    let day =
        |it: u32| format!("\nlist_day,bbc,day,2026-09-{it:02},{}", 3_333 + u32::from(it <= 10));
    let table =
        (1..=30).map(day).fold("level,list,span,day,people".to_owned(), |all, it| all + &it);
    check("web_reach", 3, &table, &[("average_day bbc", 3_333.0)]);
}

/// Saleh & Shukairy, Conversion Optimization (2010), table 2-7: 15 minutes of 3 visitors are 5 each. The shares are by hand.
#[test]
fn a_site_has_the_published_minutes_per_person() {
    let table = "level,daypart,category,people,rows,minutes
                 base,all,all,1000,2000,6000
                 category,all,News,300,400,1500
                 category_daypart,06-10,News,80,100,[c]";
    let expected = [
        ("minutes_per_person News", 5.0),
        ("share_of_time News", 0.25),
        ("daypart_share 06-10 News", 0.25),
    ];
    check("web_usage", 2, table, &expected);
}

#[test]
fn overlaps_keep_their_identities_and_hold_the_truth() {
    const NEWS: [&str; 3] = ["bbc.co.uk", "dailymail.co.uk", "theguardian.com"];
    // The last two combinations are near the threshold, and below the floor.
    let truth = [9_000, 4_000, 3_000, 2_000, 1_500, 260, 30];
    let plan = plan("web_overlap", "1-7");
    let (mut held, mut all) = (0, 0);
    for seed in 0..40 {
        let metrics = released(&plan, vec![[&truth[..], &[0, 0, 0, 50_000]].concat()], seed).2;
        let of = |words: String| find(&metrics, &words);
        let audience = |at: usize| of(format!("audience news {}", NEWS[at])).unwrap().value;
        for (one, other) in [(0, 1), (1, 0), (0, 2)] {
            let pair =
                |name: &str| of(format!("{name} news {} {}", NEWS[one], NEWS[other])).unwrap();
            let (both, net) = (pair("duplication"), pair("net_reach"));
            assert!(both.value <= audience(one).min(audience(other)));
            assert!((net.value - (audience(one) + audience(other) - both.value)).abs() < 0.5);
            let exact = |bits: usize| -> f64 {
                (1_usize..)
                    .zip(truth)
                    .filter(|it| it.0 & bits == bits)
                    .map(|it| f64::from(it.1))
                    .sum()
            };
            let (a, b, ab) = (exact(1 << one), exact(1 << other), exact(1 << one | 1 << other));
            let (share, index) = (pair("duplication_share"), pair("cross_visiting_index"));
            for (own, exact) in
                [(both, ab), (net, a + b - ab), (share, ab / a), (index, 5e6 * ab / a / b)]
            {
                (held, all) = (held + usize::from(own.lo <= exact && exact <= own.hi), all + 1);
            }
        }
        let stacked = NEWS.map(|it| of(format!("stacked_incremental news {it}")).unwrap().value);
        assert!(
            (stacked.iter().sum::<f64>() - of("net_reach news".to_owned()).unwrap().value).abs()
                < 0.5
        );
        assert!(metrics.named("duplication").any(|it| it.is_partial));
    }
    assert!(held * 100 >= all * 93, "{held} of {all}");
}

#[test]
fn cumulative_reach_never_falls_and_ends_at_the_audience() {
    let mut plan = plan("web_reach", "1-5");
    plan.families[0].marginals.truncate(2);
    plan.families[0].marginals[0].sums.clear();
    // Everybody comes every day, so the true series is flat, and noise alone would make it fall.
    let audiences = [20_000, 30_000, 40_000, 90_000];
    let each = |parts: &dyn Fn(u32) -> Vec<u32>| {
        audiences.into_iter().flat_map(parts).collect::<Vec<u32>>()
    };
    let days = |all: u32| (0..60).map(|it| if it % 30 < 5 { all } else { 0 }).collect();
    let truth = vec![
        each(&|it| vec![it]),
        each(&|it| vec![it / 2; 2]),
        each(&|it| vec![it, it, it, 0]),
        each(&days),
    ];
    let (mut held, mut all) = (0, 0);
    for seed in 0..10 {
        let sheet = released(&plan, truth.clone(), seed).0;
        for (list, exact) in ["bbc", "newspapers", "shopping", ANY].into_iter().zip(audiences) {
            let of = |level: &str| -> Vec<publication::Estimate> {
                let own = sheet.rows.iter().filter(|it| it.level == level && it.labels[0] == list);
                own.filter_map(|it| it.people).collect()
            };
            let values = |level: &str| of(level).iter().map(|it| it.value).collect::<Vec<_>>();
            let (audience, days, visits) =
                (values("list")[0], values("list_day"), values("list_visits"));
            let (on, until) = days.split_at(5);
            assert!(
                until.is_sorted() && until[4] == audience && until[0] == on[0],
                "{days:?} {audience}"
            );
            assert!(on.iter().zip(until).all(|it| it.0 <= it.1));
            assert!(visits[0] <= audience && visits.iter().rev().is_sorted());
            assert_eq!(values("list_gender_plus").iter().sum::<i64>(), audience);
            for own in of("list_day") {
                (held, all) =
                    (held + usize::from((own.lo..=own.hi).contains(&exact.into())), all + 1);
            }
        }
    }
    assert!(held * 100 >= all * 93, "{held} of {all}");
}
