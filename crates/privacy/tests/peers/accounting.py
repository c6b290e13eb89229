"""Prints the figures of other accountants that `src/accounting.rs` is tested against.

Needs `pip install dp-accounting==0.6.0 opendp==0.16.0`. Each part is a count with discrete Gaussian noise; delta is 1e-9.
"""

import functools

import opendp.prelude as dp
from dp_accounting.pld import privacy_loss_distribution as pld

dp.enable_features("contrib")
DELTA = 1e-9
PLANS = [
    ["0.0005"],
    ["0.0075", "0.0025", "0.0035", "0.0015", "0.001"],
    ["0.0075", "0.0057", "0.0053"] + ["0.0023"] * 4 + ["0.0008"] * 5,
]


def scale(rho):
    return (2 * float(rho)) ** -0.5


def distribution(rhos, upper):
    parts = (
        pld.from_discrete_gaussian_mechanism(
            scale(it), pessimistic_estimate=upper, value_discretization_interval=1e-5, use_connect_dots=False
        )
        for it in rhos
    )
    return functools.reduce(lambda all, it: all.compose(it), parts).get_epsilon_for_delta(DELTA)


def conversion(rhos):
    space = dp.atom_domain(T=int), dp.absolute_distance(T=int)
    whole = dp.c.make_composition([dp.m.make_gaussian(*space, scale(it)) for it in rhos])
    return dp.c.make_zCDP_to_approxDP(whole).map(1).epsilon(DELTA)


for rhos in PLANS:
    figures = [distribution(rhos, False), distribution(rhos, True), conversion(rhos)]
    names = ", ".join(f'"{it}"' for it in rhos)
    print(f"(&[{names}][..], [{', '.join(f'{it:.6f}' for it in figures)}]),")
