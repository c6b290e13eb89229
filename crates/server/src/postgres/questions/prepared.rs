//! Questions in the extended protocol: one is described by a statement without rows, and asked when its values are bound.

use std::sync::Arc;

use bytes::BytesMut;
use pgwire::api::Type;
use pgwire::api::portal::Portal;
use pgwire::api::stmt::StoredStatement;
use pgwire::error::PgWireResult;
use pgwire::messages::Message;
use pgwire::messages::extendedquery::{Bind, Parse};
use postgres_protocol::message::frontend;

use super::state::{Names, State, made_by};
use super::{Beside, Prepared, Questions};
use crate::postgres::parameters::Values;
use crate::postgres::relay::database::Database;
use crate::postgres::relay::protocol::Hears;
use crate::postgres::rewrites::for_postgres;
use crate::postgres::session::Kind;
use crate::route::is_of_people;

/// The statement that reads an answer, and the portal that tries a client's values.
const ANSWER: &str = "answer of quorate";
const PROBE: &str = "probe of quorate";

impl Questions {
    /// Prepares a statement; false if it is to be passed on.
    pub(super) async fn prepare(
        &mut self,
        message: Parse,
        database: &mut Database<'_>,
    ) -> PgWireResult<bool> {
        let Parse { name, query, type_oids, .. } = message;
        let (name, misspelt) = (name.unwrap_or_default(), self.misspelt(&query));
        let is_question = misspelt.is_some() || is_of_people(&query);
        if !is_question && self.prepared.contains_key(&name) {
            // It takes the question's name if `DEALLOCATE` has freed that.
            let mut message = BytesMut::new();
            frontend::parse(
                &name,
                &for_postgres(self.session.database, &query).unwrap_or(query),
                type_oids,
                &mut message,
            )?;
            database.send(&message, Hears::All).await?;
            if database.settle().await? {
                self.forget(&name);
            }
            return Ok(true);
        }
        if !is_question || !database.settle().await? {
            return Ok(false);
        }
        // The unnamed statement is gone even if its successor fails.
        let before = if name.is_empty() { closing("")? } else { BytesMut::new() };
        let Some(state) = State::read(database, before, &Names::Nothing).await? else {
            return Ok(true);
        };
        if !self.read_lists(&query, database).await? {
            return Ok(true);
        }
        let described = database.answering(async {
            misspelt.map_or_else(|| self.adopt(&state), Err)?;
            let prepared = self.described(&query, &type_oids).await?;
            // Its text is stored twice, plus its columns.
            self.session.open(
                self.service,
                (Kind::Statement, &name),
                4 * (query.len() + prepared.text.len()),
            )?;
            Ok(prepared)
        });
        match described.await? {
            Err(cause) => database.refuse(cause).await?,
            Ok(mut prepared) => {
                // Two questions may be described alike.
                self.number += 1;
                prepared.text += &format!("\n/* question {} */", self.number);
                let mut message = BytesMut::new();
                frontend::parse(&name, &prepared.text, prepared.oids(), &mut message)?;
                database.send(&message, Hears::All).await?;
                if database.settle().await? {
                    self.prepared.insert(name, prepared);
                } else if !self.prepared.contains_key(&name) {
                    self.forget(&name);
                }
            }
        }
        Ok(true)
    }

    /// Asks a question when its values are bound; the SQL that PostgreSQL runs over the answer gets them too. False for another
    /// statement, and for one that PostgreSQL will refuse.
    pub(super) async fn bind(
        &mut self,
        mut message: Bind,
        database: &mut Database<'_>,
    ) -> PgWireResult<bool> {
        let name = message.statement_name.clone().unwrap_or_default();
        let Some(made) = self.prepared.get(&name).map(|prepared| made_by(&prepared.asking.text))
        else {
            return Ok(false);
        };
        if !database.settle().await? {
            return Ok(false);
        }
        // PostgreSQL itself reports the values and formats that it rejects.
        let (portal, mut probe) = (message.portal_name.replace(PROBE.to_owned()), BytesMut::new());
        frontend::close(b'P', PROBE, &mut probe)?;
        message.encode(&mut probe)?;
        frontend::close(b'P', PROBE, &mut probe)?;
        let names =
            Names::Prepared(name.clone(), portal.clone().unwrap_or_default(), Box::new(made));
        let Some(state) = State::read(database, probe, &names).await? else { return Ok(true) };
        let text = self.prepared[&name].asking.text.clone();
        if !self.read_lists(&text, database).await? {
            return Ok(true);
        }
        let adopted = self.adopt(&state);
        let prepared = &self.prepared[&name];
        // After `DEALLOCATE` and `PREPARE`, the name may belong to another statement.
        if state.is_refused || !(name.is_empty() || prepared.text == state.statement) {
            return Ok(false);
        }
        let mut beside = Beside::default();
        let answered = database
            .answering(async {
                adopted?;
                self.answered(
                    &prepared.asking,
                    &prepared.values(&message)?,
                    Some(&prepared.columns),
                    &mut beside,
                )
                .await
            })
            .await?;
        database.notify(std::mem::take(&mut beside.notices));
        match answered {
            Err(cause) => database.refuse(cause).await?,
            Ok(sql) => {
                let (mut parse, mut bind) = (closing(ANSWER)?, BytesMut::new());
                frontend::parse(ANSWER, &sql, prepared.oids(), &mut parse)?;
                (message.portal_name, message.statement_name) = (portal, Some(ANSWER.to_owned()));
                message.encode(&mut bind)?;
                database.send(&parse, Hears::Errors).await?;
                database.send(&bind, Hears::All).await?;
                // The portal outlives its statement.
                database.send(&closing(ANSWER)?, Hears::Errors).await?;
            }
        }
        Ok(true)
    }

    pub(super) fn forget(&mut self, name: &str) {
        self.session.closed(Kind::Statement, Some(name));
        self.prepared.remove(name);
    }
}

impl Prepared {
    fn oids(&self) -> impl Iterator<Item = u32> {
        self.types.iter().map(|known| known.as_ref().map_or(0, Type::oid))
    }

    /// The bound values that its questions use; the others go only to PostgreSQL.
    fn values(&self, message: &Bind) -> PgWireResult<Values> {
        let named = self.asking.named();
        let values = message
            .parameters
            .iter()
            .enumerate()
            .map(|(at, value)| value.clone().filter(|_| named.contains(&at)));
        let wanted = Bind::new(
            None,
            None,
            message.parameter_format_codes.clone(),
            values.collect(),
            Vec::new(),
        );
        let statement = Arc::new(StoredStatement::new(String::new(), (), self.given.clone()));
        let types: Vec<Type> =
            self.types.iter().map(|known| known.clone().unwrap_or(Type::TEXT)).collect();
        Values::of(&Portal::try_new(&wanted, statement)?, &types)
    }
}

fn closing(statement: &str) -> PgWireResult<BytesMut> {
    let mut message = BytesMut::new();
    frontend::close(b'S', statement, &mut message)?;
    Ok(message)
}
