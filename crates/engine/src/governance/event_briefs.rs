//! Who may ask for, approve, withdraw and read the brief of an event.
//!
//! (1) A request names a listed venue and a past day. (2) Two officers approve it, and see no figure. (3) It is measured,
//! and the officer who is present signs its release, whatever the figures are.
//! Proof: event_briefs.md. Source: governance §2.

use access::{Name, Officer, Role, Use};
use error::{Code, Error, Result};
use ledger::{BOTH, BriefAct};
use planning::policy::EventVenue;
use publication::Period;
use publication::dimension::Dimension;
use reference::{Atlas, Level};
use serde::{Deserialize, Serialize};

use super::event_brief::{BriefFigures, BriefRequest, BriefStage, EventBrief, PAYER};
use super::officers::{approval, check_appointed, sign};
use super::reason::checked;
use crate::run::{Partner, Party, Run, Who, of_access};

/// 10 requests of one authority may wait, so that it cannot fill the officers' inbox.
const WAITING_MAX: usize = 10;

/// The list beside the anchor, by which a restored backup brings no stopped brief back.
const STOPPED: &str = "stopped-briefs.json";

#[derive(Serialize, Deserialize)]
struct StoppedBrief {
    id: String,
    reason: String,
}

#[doc(hidden)]
impl Run<'_> {
    /// The listed venue of this name.
    ///
    /// # Errors
    /// `P03` when the policy lists none.
    pub fn event_venue(&self, name: &str) -> Result<EventVenue> {
        self.policy.event_venues().into_iter().find(|it| it.name == name).ok_or_else(|| {
            Error::policy(Code::P03, "the policy does not list this venue for event briefs")
                .allowed("a sports or entertainment venue under [[event_venues]] in policy.toml")
                .remedy("ask the operator's data protection officer")
        })
    }

    /// The briefs that a caller may know of: all for an officer, and its own for a public authority.
    ///
    /// # Errors
    /// `A07` for other partners; as [`Self::allow`].
    pub fn event_briefs(&self, caller: &Partner) -> Result<Vec<EventBrief>> {
        let mut all = self.all_briefs()?;
        if !is_officer(caller) {
            self.check_authority(caller, &Use::default())?;
            all.retain(|it| it.request.authority == caller.name);
        }
        Ok(all)
    }

    /// The figures of a released brief, as JSON; none of any other.
    ///
    /// # Errors
    /// The refusal that its request would get today; as [`Self::event_briefs`].
    pub fn brief_report(&self, caller: &Partner, id: &str) -> Result<Option<String>> {
        let history = self.history()?;
        let is_open = |it: &EventBrief| it.id() == id && it.stage(&history) == BriefStage::Released;
        let Some(brief) = self.event_briefs(caller)?.into_iter().find(is_open) else {
            return Ok(None);
        };
        if !is_officer(caller) {
            self.check_brief(&brief.request)?;
        }
        Ok(brief.figures.map(|it| it.report))
    }

    /// Hands a request of an authority, or of an officer on its behalf, to the officers. Returns its id.
    ///
    /// # Errors
    /// `P03`, `I52` or `A07` for a venue, a day or an authority that is not allowed; `I86` when the event has a brief.
    pub fn request_brief(&self, caller: &Partner, request: BriefRequest) -> Result<String> {
        if !is_officer(caller) && caller.name != request.authority {
            return Err(not_for_you());
        }
        self.check_brief(&request)?;
        checked(&request.occasion).map_err(|it| it.within("as the name of the event"))?;
        let ledger = self.open_ledger()?;
        let mut waiting = 0;
        for other in
            self.all_briefs()?.iter().filter(|it| it.request.authority == request.authority)
        {
            let stage = other.stage(ledger.history());
            waiting += usize::from(stage == BriefStage::Waiting);
            // Briefs with other hours would be questions by another name.
            if (&other.request.venue, other.request.day) == (&request.venue, request.day)
                && matches!(stage, BriefStage::Waiting | BriefStage::Released)
            {
                return Err(Error::input(Code::I86, "a brief of this event was asked for already")
                    .remedy(
                        "open it; to change its hours, ask an officer to decline or withdraw it",
                    ));
            }
        }
        if waiting >= WAITING_MAX {
            return Err(Error::policy(
                Code::A07,
                format!("{WAITING_MAX} requests wait for the officers"),
            )
            .remedy("wait for their decisions"));
        }
        let brief = EventBrief { request, reason: None, figures: None };
        brief.store(self.instance).map(|()| brief.id())
    }

    /// Records an officer's approval. With the second, `measure` asks the questions as the given partner, and the brief is
    /// released; if that fails, any officer's next approval tries again.
    ///
    /// # Errors
    /// `I86` when it does not wait for this officer; as [`Self::request_brief`] and [`Self::approve`]; any error of `measure`.
    pub fn approve_brief(
        &self,
        id: &str,
        (officer, reason): (&Officer, &str),
        measure: impl FnOnce(&BriefRequest, &Partner) -> Result<BriefFigures>,
    ) -> Result<BriefStage> {
        let reason = checked(reason)?;
        let brief = self.brief_at(id, &[BriefStage::Waiting])?;
        self.check_brief(&brief.request)?;
        {
            let mut ledger = self.open_ledger()?;
            check_appointed(&ledger.history().decisions().officers, officer)?;
            self.adopt(&mut ledger)?;
            if brief.approvals(ledger.history()) < BOTH {
                let step = approval(brief.subject(BriefAct::Request), officer, reason);
                if ledger.history().decisions().repeats(&step) {
                    return Err(Error::input(
                        Code::I86,
                        "this officer has already approved the brief",
                    )
                    .remedy("another officer approves it too"));
                }
                sign(&mut ledger, step, officer, &self.now())?;
            }
            if brief.approvals(ledger.history()) < BOTH {
                return Ok(BriefStage::Waiting);
            }
        }
        let payer = Partner { name: format!("{PAYER}{id}"), ..Partner::operator() };
        let figures = Some(measure(&brief.request, &payer)?);
        let mut ledger = self.open_ledger()?;
        // Another officer may have declined or released it meanwhile.
        let brief = EventBrief { figures, ..self.brief_at(id, &[BriefStage::Waiting])? };
        brief.store(self.instance)?;
        let step = approval(brief.subject(BriefAct::Release), officer, reason);
        sign(&mut ledger, step, officer, &self.now()).map(|()| BriefStage::Released)
    }

    /// Declines a waiting brief, or withdraws a released one. Its authority reads the reason.
    ///
    /// # Errors
    /// `I86` when it is neither; `I80` for an invalid reason; `A08` for an officer who is not appointed.
    pub fn stop_brief(&self, id: &str, (officer, reason): (&Officer, &str)) -> Result<()> {
        let (reason, mut ledger) = (checked(reason)?, self.open_ledger()?);
        check_appointed(&ledger.history().decisions().officers, officer)?;
        let brief = self.brief_at(id, &[BriefStage::Waiting, BriefStage::Released])?;
        let mut stopped: Vec<StoppedBrief> = self.instance.read_beside_anchor(STOPPED)?;
        stopped.push(StoppedBrief { id: id.to_owned(), reason: reason.to_owned() });
        self.instance.write_beside_anchor(STOPPED, &stopped)?;
        if brief.stage(ledger.history()) == BriefStage::Released {
            let step = approval(brief.subject(BriefAct::Withdrawal), officer, reason);
            sign(&mut ledger, step, officer, &self.now())?;
        }
        EventBrief { reason: Some(reason.to_owned()), ..brief }.store(self.instance)
    }

    fn all_briefs(&self) -> Result<Vec<EventBrief>> {
        let mut all = EventBrief::all(self.instance)?;
        for StoppedBrief { id, reason } in self.instance.read_beside_anchor(STOPPED)? {
            if let Some(brief) = all.iter_mut().find(|it| it.id() == id) {
                brief.reason = Some(reason);
            }
        }
        Ok(all)
    }

    fn brief_at(&self, id: &str, stages: &[BriefStage]) -> Result<EventBrief> {
        let history = self.history()?;
        let found = self
            .all_briefs()?
            .into_iter()
            .find(|it| it.id() == id && stages.contains(&it.stage(&history)));
        found.ok_or_else(|| {
            Error::input(Code::I86, "there is no such brief, or it was decided meanwhile")
                .remedy("open the list of briefs again")
        })
    }

    /// Refuses a request that the policy, the date or the authority's agreement does not allow today.
    ///
    /// # Errors
    /// `P03` or `P12`, `I52`, and `A07`, in this order.
    pub fn check_brief(&self, request: &BriefRequest) -> Result<()> {
        let venue = self.event_venue(&request.venue)?;
        // Stored answers need no charge, and so would pass under a policy that waits for its approval.
        if self.policy_difference()?.approvals_missing > 0 {
            return Err(Error::policy(
                Code::P12,
                "the policy that lists this venue is not in force",
            )
            .remedy("ask the operator to approve its policy, and to start the server again"));
        }
        // A simulated operator has a calendar of its own.
        if request.day >= self.today() && !self.instance.config.synthetic {
            return Err(Error::input(Code::I52, "a brief is only of a past event")
                .remedy("ask again after the day of the event"));
        }
        let party = Party::buyer(Name::new(&request.authority).map_err(of_access)?);
        let authority = Partner::of(self.instance, self.policy, party)?;
        let month = Period::of(request.day).to_string();
        self.check_authority(&authority, &Use { periods: &[&month], ..Use::default() })?;
        let Some(places) = &authority.places else { return Ok(()) };
        let land = &self.policy.geography;
        let sector = Atlas::new(land).position(venue.latitude, venue.longitude);
        if sector
            .and_then(|it| land.code(Level::Sector, it))
            .is_some_and(|it| places.hold(Dimension::Sector, it))
        {
            return Ok(());
        }
        Err(Error::policy(Code::A07, "the venue lies outside the places of the agreement")
            .allowed(format!("venues in {}", places.codes().join(", "))))
    }

    fn check_authority(&self, partner: &Partner, wanted: &Use<'_>) -> Result<()> {
        self.allow(partner, wanted)?;
        partner.authority.as_ref().map(drop).ok_or_else(not_for_you)
    }
}

fn is_officer(caller: &Partner) -> bool {
    matches!(&caller.who, Who::Party(party) if party.role == Role::Officer)
}

fn not_for_you() -> Error {
    Error::policy(Code::A07, "event briefs are for the public authority that they name")
        .remedy("other partners' analysts ask about an event themselves")
}
