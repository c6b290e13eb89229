//! Loose parts: hidden cells that nothing but their own sum ties to anything, and that share one certificate.
//!
//! Of 9,000 sectors under a national total, 8,700 are hidden with all their genders. Their people can move among them at
//! will, so if one of them could hold a quorum, each could hold a quorum or nobody. Proof: ../residual.md.

use super::pattern::Pattern;

/// Two or more loose parts of one relation.
pub(super) struct LooseParts {
    /// They, and all cells in them.
    pub(super) cells: Vec<usize>,
    /// Whether they are all the parts of a certain whole, and so need no other certificate.
    pub(super) hold_a_quorum: bool,
}

impl LooseParts {
    /// Those that `cell` is one of.
    pub(super) fn beside(pattern: &Pattern, cell: usize) -> Option<Self> {
        loose_tree(pattern, cell)?;
        let lattice = &pattern.lattice;
        let relation = lattice.as_child(cell)[0];
        let parts = lattice.children(relation);
        let trees: Vec<_> = parts.iter().filter_map(|&it| loose_tree(pattern, it)).collect();
        let are_all = trees.len() == parts.len();
        (trees.len() >= 2).then(|| Self {
            cells: trees.concat(),
            hold_a_quorum: are_all && pattern.is_certain(lattice.parent(relation)),
        })
    }
}

/// A cell and all cells in it, if each is uncertain, is a part in one relation, and is the whole of one at most.
fn loose_tree(pattern: &Pattern, cell: usize) -> Option<Vec<usize>> {
    let (lattice, mut tree, mut next) = (&pattern.lattice, vec![cell], 0);
    while let Some(&cell) = tree.get(next) {
        let is_tied = lattice.as_child(cell).len() != 1 || lattice.as_parent(cell).len() > 1;
        if is_tied || pattern.is_certain(cell) {
            return None;
        }
        tree.extend(lattice.as_parent(cell).iter().flat_map(|&it| lattice.children(it)));
        next += 1;
    }
    Some(tree)
}

#[cfg(test)]
mod tests {
    use crate::residual::{CellId, Lattice, Relation, suppress};

    #[test]
    fn a_national_total_stays_above_thousands_of_hidden_sectors() {
        const SECTORS: usize = 9_000;
        let sum = |parent, first, parts, over| Relation {
            parent: CellId(parent),
            children: (first..first + parts).map(CellId).collect(),
            over,
        };
        let genders = (0..SECTORS).map(|at| sum(1 + at, 1 + SECTORS + 3 * at, 3, 1));
        let relations: Vec<_> = genders.chain([sum(0, 1, SECTORS, 0)]).collect();
        let lattice = Lattice::new(1 + 4 * SECTORS, &relations).unwrap();
        for (sectors_shown, suppressed) in [(0, 0..=0), (300, 1..=2)] {
            let mut shown = vec![None; lattice.cells()];
            shown[0] = Some(1_000_000);
            shown[1..][..sectors_shown].fill(Some(3_000));
            let found = suppress(&lattice, &shown, &[], &[]).unwrap().suppressed;
            assert!(suppressed.contains(&found.len()) && !found.contains(&CellId(0)), "{found:?}");
        }
    }
}
