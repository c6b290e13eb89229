//! The distribution of lengths of each kind of run, from a histogram of what the sightings say about them.
//!
//! No length is observed, only a span and the slack on both sides. People's runs are counted by kind and by the classes
//! of these three. Expectation maximisation then finds the distribution that explains the noisy counts best. It reads
//! nothing else, so its many rounds cost no privacy. Source: Turnbull 1976, for lengths that are censored and truncated.

use super::histogram;
use super::{NoisySum, Vector};
use crate::kind::Kind;
use crate::learned::{Learned, normalised, prior_lengths};
use crate::lengths::{ByLength, CLASSES, Censoring, middle, width};
use crate::model::Month;
use crate::numbers::float;
use crate::parameters::PRIOR_SIGMAS;

/// The edges of the classes of spans and of slack, in minutes. The last class of each also has all that is longer.
const SPAN_EDGES: [f32; 8] = [0.0, 2.5, 12.5, 27.5, 62.5, 155.0, 340.0, 600.0];
const SLACK_EDGES: [f32; 6] = [2.0, 3.5, 11.0, 36.0, 120.0, 400.0];
const SPANS: usize = SPAN_EDGES.len() - 1;
const SLACKS: usize = SLACK_EDGES.len() - 1;

/// The pairs of classes of slack; which of the two comes first makes no difference.
const SLACK_PAIRS: usize = SLACKS * (SLACKS + 1) / 2;

/// Where the points that stand for a class lie between its edges.
const POINTS: [f32; 3] = [1.0 / 6.0, 0.5, 5.0 / 6.0];

/// The cells of one kind of run.
const CELLS: usize = SPANS * SLACK_PAIRS;

pub const COORDINATES: usize = Kind::COUNT * CELLS;

/// The rounds of expectation maximisation; four times as many move no total by 1 %.
const ROUNDS: usize = 100;

pub fn vector(month: &Month) -> Vector {
    let mut counts = [0.0; COORDINATES];
    for run in month.runs.iter().filter(|run| !run.is_night) {
        let [before, after] =
            [run.slack_before, run.slack_after].map(|slack| class(&SLACK_EDGES, slack));
        let (short, long) = (before.min(after), before.max(after));
        let cell = class(&SPAN_EDGES, run.span()) * SLACK_PAIRS + long * (long + 1) / 2 + short;
        counts[run.kind.position() * CELLS + cell] += 1.0;
    }
    let mut vector = Vector::new();
    histogram::append(&mut vector, 0, &counts, 1.0);
    vector
}

fn class(edges: &[f32], minutes: f32) -> usize {
    edges[1..edges.len() - 1].partition_point(|edge| *edge <= minutes)
}

/// What the runs of one cell say about each class of length.
struct Cell {
    /// The likelihood of each class.
    room: ByLength,
    /// How many runs of each class one that was seen stands for.
    weights: ByLength,
}

impl Cell {
    /// The mean over evenly spread points of a class of spans and two classes of slack.
    fn new(span: usize, slack: [usize; 2]) -> Self {
        let points = |edges: &[f32], class: usize| {
            POINTS.map(|part| edges[class] + part * (edges[class + 1] - edges[class]))
        };
        let (mut room, mut weighted) = ([0.0; CLASSES], [0.0; CLASSES]);
        for span in points(&SPAN_EDGES, span) {
            for before in points(&SLACK_EDGES, slack[0]) {
                for after in points(&SLACK_EDGES, slack[1]) {
                    let of_point = normalised(Censoring { span, slack: [before, after] }.room());
                    for class in 0..CLASSES {
                        let weight = |slack: f32| (slack / middle(class)).max(1.0);
                        room[class] += of_point[class] / width(class);
                        weighted[class] +=
                            of_point[class] / width(class) * weight(before).midpoint(weight(after));
                    }
                }
            }
        }
        Self {
            room,
            weights: std::array::from_fn(|class| {
                weighted[class] / room[class].max(f32::MIN_POSITIVE)
            }),
        }
    }
}

/// The cells of a kind, in the order of their coordinates.
fn cells() -> Vec<Cell> {
    let pairs = || (0..SLACKS).flat_map(|long| (0..=long).map(move |short| [short, long]));
    (0..SPANS).flat_map(|span| pairs().map(move |slack| Cell::new(span, slack))).collect()
}

pub fn learn(learned: &mut Learned, sum: &NoisySum) {
    let cells = cells();
    let strength = histogram::prior_strength(CELLS, sum.sigma);
    // A pass takes about as long as a trip over one spacing.
    learned.lengths = prior_lengths(learned.slowness * learned.root_of_spacing);
    for (lengths, noisy) in learned.lengths.iter_mut().zip(sum.values.chunks(CELLS)) {
        let prior = *lengths;
        for _ in 0..ROUNDS {
            let mut expected = prior.map(|chance| strength * chance);
            for (cell, count) in cells.iter().zip(noisy) {
                let posterior: ByLength =
                    normalised(std::array::from_fn(|class| lengths[class] * cell.room[class]));
                for class in 0..CLASSES {
                    expected[class] += count * posterior[class] * cell.weights[class];
                }
            }
            // Negative counts are kept, or noise would add to every cell. They may not take away all of the prior.
            *lengths = normalised(std::array::from_fn(|class| {
                expected[class].max(0.25 * strength * prior[class])
            }));
        }
        // A kind with hardly more runs than noise would give keeps its prior.
        let signal = noisy.iter().sum::<f32>().max(0.0).powi(2);
        let trust = signal / (signal + float(CELLS) * (PRIOR_SIGMAS * sum.sigma).powi(2) + 1.0);
        *lengths =
            std::array::from_fn(|class| trust * lengths[class] + (1.0 - trust) * prior[class]);
    }
}
