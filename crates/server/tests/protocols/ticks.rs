//! The end of a count is visible only at ticks: in its charge, in its answer, and in the caller's turn.

use tokio_postgres::NoTls;

use super::serving::Serving;

const FRESH: &str = "SELECT COUNT(DISTINCT id) AS n FROM subscriber";

fn charges(serving: &Serving) -> usize {
    engine::run::read_ledger(&serving.operator.instance).unwrap().charges().len()
}

#[test]
fn fresh_answers_are_charged_and_told_at_ticks() {
    let (serving, mut ticks) = Serving::at_ticks();
    let client = serving.analyst();
    serving.block_on(async {
        let mut asked = std::pin::pin!(client.simple_query(FRESH));
        // The charge waits for a tick; then the answer and the caller's turn wait for another.
        for (at, charged) in [0, 1, 1].into_iter().enumerate() {
            tokio::select! {
                told = &mut asked => panic!("told before tick {at}: {told:?}"),
                () = ticks.awaited() => {}
            }
            assert_eq!(charges(&serving), charged);
            if charged == 0 {
                ticks.pass();
            }
        }
        ticks.pass();
        ticks.pass();
        asked.await.unwrap();
        // A stored answer waits for no tick.
        client.simple_query(FRESH).await.unwrap();
    });
}

/// A user who cancels cannot run more counts than the limit on turns, nor learn when one ended.
#[test]
fn a_question_that_is_cancelled_keeps_its_turn_until_its_tick() {
    let (serving, mut ticks) = Serving::at_ticks();
    let client = serving.analyst();
    let turns = || serving.watched("quorate_answering");
    serving.block_on(async {
        let cancel = async {
            ticks.awaited().await;
            client.cancel_token().cancel_query(NoTls).await.unwrap();
        };
        let told = futures::join!(client.simple_query(FRESH), cancel).0.unwrap_err();
        assert_eq!(told.code().unwrap().code(), "57014");
    });
    assert_eq!(turns(), 1, "it is counted");
    ticks.pass();
    serving.block_on(ticks.awaited());
    assert_eq!((charges(&serving), turns()), (1, 1), "it was counted, and nobody sees when");
    ticks.pass();
    assert!((0..1_000).any(|_| turns() == 0));
}
