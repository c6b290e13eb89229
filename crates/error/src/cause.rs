//! Keeps the failure behind an error, for [`std::error::Error::source`].

use std::error::Error;
use std::sync::Arc;

/// The failure behind an error, if any. It takes no part in comparisons: the error's message already quotes it.
#[derive(Clone, Debug, Default)]
pub(crate) struct Cause(Option<Arc<dyn Error + Send + Sync>>);

impl Cause {
    pub(crate) fn new(cause: impl Error + Send + Sync + 'static) -> Self {
        Self(Some(Arc::new(cause)))
    }

    pub(crate) fn get(&self) -> Option<&(dyn Error + 'static)> {
        Some(self.0.as_deref()?)
    }
}

impl PartialEq for Cause {
    fn eq(&self, _: &Self) -> bool {
        true
    }
}

impl Eq for Cause {}
