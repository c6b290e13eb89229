//! The results, arranged by what regulators and standards ask. An answer says what was tested and what is left to the
//! operator; whether a test passed is in the results that it names.

use ledger::evidence::{Coverage, Outcome, PrivacyLoss, Section, Topic};

use super::{Facts, percent, strongest};
use crate::guarantee::Guarantee;

pub(super) fn all(
    facts: Facts<'_>,
    (losses, coverage): (&[PrivacyLoss], &[Coverage]),
    results: &[Outcome],
) -> Vec<Section> {
    let mut sections = vec![criteria(facts), intruders(facts)];
    for topic in sections.iter_mut().flat_map(|it| &mut it.topics) {
        topic.answer += &measured(topic, results);
    }
    sections.extend([case_studies(facts), nist(facts, losses.first(), coverage), iso(facts)]);
    sections
}

/// What the attacks of a topic reached, at what cost, and how many people that could harm.
///
/// A game under the operator's policy is preferred, and then one against the program.
fn measured(topic: &Topic, results: &[Outcome]) -> String {
    let own = || results.iter().filter(|it| topic.attacks.contains(&it.attack));
    let found = [
        ("under your policy", strongest(own().filter(|it| it.under_policy))),
        ("at the laboratory's prices", strongest(own().filter(|it| it.against_program))),
        ("on the noise alone", strongest(own())),
    ];
    let Some((layer, (best, bound, naive))) = found.into_iter().find_map(|it| Some((it.0, it.1?)))
    else {
        return String::new();
    };
    let naive =
        naive.map_or_else(String::new, |it| format!("; without protection {}", percent(it.value)));
    let harmed = best.bound_at_1_percent.map_or_else(String::new, |most| {
        let own = best.true_alarms_at_1_percent.map(|it| format!("this one {:.0}, ", 10_000.0 * it));
        format!(
            " An attack that is wrong about 100 of 10,000 people exposes at most {:.0} of 10,000 ({}guessing 100).",
            (10_000.0 * most).ceil(),
            own.unwrap_or_default()
        )
    });
    format!(
        " Strongest result {layer}: “{}” against {} is right {} of the time (limits {} to {}; bound {}{naive}).{harmed} \
         Cost: queries {}, published numbers {}, seconds for the whole attack {:.0}.",
        best.attack,
        best.release,
        percent(best.value),
        percent(best.low),
        percent(best.high.unwrap_or(1.0)),
        percent(bound),
        best.queries,
        best.answers,
        best.seconds
    )
}

fn section(title: &str, source: &str, topics: &[(&str, &str, &str)]) -> Section {
    let topic = |&(question, answer, attacks): &(&str, &str, &str)| Topic {
        question: question.to_owned(),
        answer: answer.to_owned(),
        attacks: attacks.split_whitespace().map(str::to_owned).collect(),
    };
    let topics = topics.iter().map(topic).collect();
    Section { title: title.to_owned(), source: source.to_owned(), topics }
}

fn criteria(facts: Facts<'_>) -> Section {
    let singling_out = format!(
        "No record is published, and each published cell holds {} people or more. These attacks try to isolate one person \
         by subtracting cells, or by solving for hidden ones.",
        facts.floor
    );
    section(
        "Three criteria of anonymisation",
        "Article 29 Working Party, Opinion 05/2014 (WP216)",
        &[
            (
                "Can one person be singled out?",
                &singling_out,
                "differences-of-places own-areas differencing hidden-cells padded-pools headcounts refuges estimates query-search",
            ),
            (
                "Can records about one person be linked?",
                "Releases contain no identifier or pseudonym. These attacks try to join counts into paths, or to match \
                 what is known of a person with counts of places and sites.",
                "canaries pooled trajectories membership-of-places membership-of-sites trips events rounds-of-zones across-products footprint",
            ),
            (
                "Can something about one person be inferred?",
                "Noise limits what follows from a person's own records. It does not hide what is true of a whole group: \
                 releases withhold a share only where few people differ from it, and answers to questions can be divided \
                 without that check.",
                "two-worlds reconstruction releases-over-time sticky-noise alike",
            ),
        ],
    )
}

fn intruders(facts: Facts<'_>) -> Section {
    let found = 10_000.0 * Guarantee::of(facts.month.0.rho).true_alarms(0.001);
    let strongest = format!(
        "Nobody is likely to know this much, and no other intruder can do better. If this one accepts 10 false claims about \
         10,000 people who are not in a month's data, theory allows at most {:.0} true claims about 10,000 who are.",
        found.ceil()
    );
    section(
        "The motivated intruder",
        "Information Commissioner's Office, anonymisation guidance (2025); the five profiles are ours",
        &[
            (
                "A member of the public",
                "Knows a person's postcode, age and gender, and reads published tables.",
                "differences-of-places hidden-cells alike",
            ),
            (
                "A partner",
                "Also asks questions, repeats them, and watches response times and prices.",
                "pooled differencing averaging query-search reconstruction stopwatch objection",
            ),
            (
                "An acquaintance",
                "Also knows where the person goes or which sites they visit, or when they joined.",
                "membership-of-places membership-of-sites releases-over-time trips",
            ),
            (
                "Partners who collude",
                "Put together everything that each of them received. The budget is shared, so the bound stays the same.",
                "pooled across-products rounds-of-zones every-product over-months",
            ),
            (
                "Somebody who knows everybody else",
                &strongest,
                "canaries two-worlds everybody-else one-run learned-values",
            ),
        ],
    )
}

fn case_studies(facts: Facts<'_>) -> Section {
    let insights = format!(
        "The case shares anonymised statistics about customers with another company. Releases are of this kind: they have \
         no row of a person, groups of {} people or more, and noise. No third party links records here. Whether a release \
         is anonymous for a recipient also depends on what that recipient holds, which its agreement must state.",
        facts.floor
    );
    section(
        "The regulator's two case studies",
        "Information Commissioner's Office, anonymisation guidance (2025); the comparison is ours",
        &[
            (
                "Pseudonymised records for recruitment analytics",
                "The case replaces identifiers and keeps the means to restore them apart; the records stay personal data. \
                 The vault is of this kind: it holds pseudonyms, its keys lie in another folder, and data protection law \
                 applies to it in full. No attack here reads the vault.",
                "",
            ),
            ("Customer insights for a retailer", &insights, "across-products over-months"),
        ],
    )
}

fn nist(facts: Facts<'_>, month: Option<&PrivacyLoss>, coverage: &[Coverage]) -> Section {
    let right: usize = coverage.iter().map(|it| it.contained).sum();
    let all: usize = coverage.iter().map(|it| it.intervals).sum();
    let caps = facts.month.0;
    let epsilon = month.map_or_else(String::new, |it| {
        format!(" That is ε {:.2} at δ {:.2e}.", it.epsilon, it.delta)
    });
    let parameters = format!(
        "All releases and answers about one month cost each person at most ρ {} and δ {} (zero-concentrated differential \
         privacy).{epsilon}",
        caps.rho, caps.delta
    );
    let utility = format!(
        "Each count has a 95 % interval. In the simulated town, {right} of {all} intervals of single groups contained the \
         true count. Small groups are not published, so statistics say less about minorities and sparse places."
    );
    section(
        "Questions about a differential privacy guarantee",
        "NIST SP 800-226 (2025), the differential privacy pyramid",
        &[
            ("What are the privacy parameters?", &parameters, "everybody-else"),
            (
                "What is the unit of privacy?",
                "All records of one person in one calendar month. A person is the holder of an account, with all their SIMs.",
                "two-worlds trips",
            ),
            (
                "Is the algorithm implemented correctly?",
                "Noise is drawn from the discrete Gaussian distribution, exactly and in whole numbers. These attacks look \
                 for too little noise, and for leaks in its last digits.",
                "two-worlds canaries one-run floating-point",
            ),
            ("What are the utility and the bias?", &utility, ""),
            (
                "What is the query model?",
                "Fixed products, and questions in SQL. Both are charged to one ledger before noise is drawn. A repeated \
                 question gets the stored answer.",
                "pooled averaging",
            ),
            (
                "Who is trusted?",
                "The operator, who holds the records (the central model). Partners and buyers are not trusted.",
                "",
            ),
            (
                "Are there side channels?",
                "Fresh answers appear in steps of 250 ms, and an objection changes no stored answer or price.",
                "stopwatch objection",
            ),
            (
                "Are the records secured, and is no more collected than needed?",
                "Not tested here. The command “quorate doctor” checks file permissions, and “quorate check law” checks retention.",
                "",
            ),
        ],
    )
}

fn iso(facts: Facts<'_>) -> Section {
    let approval = if facts.is_approved {
        "Officers approve each release."
    } else {
        "This policy does not require officers to approve releases."
    };
    let governance = format!(
        "{approval} The ledger records each charge and each change of policy. This evidence ends after {}, or when the \
         policy or the program changes. Training and incident plans are left to the operator.",
        facts.expires
    );
    section(
        "Steps of de-identification",
        "ISO/IEC 27559:2022",
        &[
            (
                "Context assessment",
                "The attacks assume that everything becomes public and that all recipients collude. They rely on no \
                 contract. Assessing actual recipients is left to the operator.",
                "pooled",
            ),
            (
                "Data assessment",
                "The sources are customer, location and web records, which identify people. Only aggregates leave the \
                 operator. Assessing the actual records is left to the operator's impact assessment.",
                "",
            ),
            (
                "Identifiability assessment and mitigation",
                "The measures are generalisation, aggregation, suppression and noise under differential privacy. The \
                 results and bounds in this document assess them; whether the bounds are acceptable is the officer's decision.",
                "canaries two-worlds differences-of-places",
            ),
            ("Governance", &governance, ""),
        ],
    )
}

#[cfg(test)]
mod tests {
    use std::collections::BTreeSet;

    use ledger::evidence::Subject;
    use privacy::Budget;

    use super::*;
    use crate::attack::{OF_ENGINE, OF_NOISE};

    #[test]
    fn a_topic_states_the_game_that_can_learn_most_and_whom_that_could_harm() {
        use super::super::tests::result;
        use crate::game::Measure::ToldApart;
        let pooled = Outcome {
            bound_at_1_percent: Some(0.022_15),
            ..result("pooled", ToldApart, 0.45, 0.588)
        };
        let topic = section("", "", &[("", "", "stopwatch pooled")]).topics.remove(0);
        let text = measured(&topic, &[result("stopwatch", ToldApart, 0.5, 0.5), pooled]);
        assert!(text.contains("“pooled”") && text.contains("at most 222 of 10,000"), "{text}");
    }

    #[test]
    fn every_attack_answers_a_question_and_every_name_is_an_attack() {
        let (subject, month) =
            (Subject { policy_hash: "", code_hash: "" }, (Budget::USUAL, 1.1e-9));
        let (instance, program, issued, expires) = ("", "", "", "");
        let (floor, year, products, is_approved) = (50, month, &[], false);
        let facts = Facts {
            instance,
            subject,
            program,
            issued,
            expires,
            floor,
            month,
            year,
            products,
            is_approved,
        };
        let sections = all(facts, (&[], &[]), &[]);
        let topics = || sections.iter().flat_map(|it| &it.topics);
        let named: BTreeSet<&str> =
            topics().flat_map(|it| &it.attacks).map(String::as_str).collect();
        assert_eq!(named, OF_NOISE.iter().chain(OF_ENGINE).map(|it| it.name).collect());
        // 10,000 · Φ(√0.1 − 3.0902) = 27.7.
        assert!(topics().any(|it| it.answer.contains("at most 28 true claims")));
    }
}
