//! The storage that a cluster shares: a folder or an S3-compatible store, through one code path.
//!
//! Guarantee: every object is encrypted with a key of its own, which the storage never gets. Whoever holds an [`Item`] can
//! read that object and no other. Source: docs/cluster.md.

mod s3;

use std::fmt::{self, Display};
use std::io::{self, Write};
use std::path::Path;
use std::sync::{Arc, LazyLock};
use std::time::Duration;

use error::Code;
use futures::{StreamExt, TryStreamExt, stream};
use object_store::local::LocalFileSystem;
use object_store::path::Path as Key;
use object_store::{ObjectStore, ObjectStoreExt};
use parquet::file::reader::Length;
use serde::de::DeserializeOwned;
use serde::{Deserialize, Serialize};
use tokio::runtime::Runtime;
use tokio::time::timeout;

pub use self::s3::{bucket, key_of};
use super::cipher::{Encrypting, Plain};
use crate::instance::Instance;
use crate::keys::{fresh, random_name, unique_name};
use error::{Error, Result};

/// How many requests run at once.
const REQUESTS: usize = 8;

/// 30 s without the next name of a listing. Every count begins with one, so a frozen storage does not hold the ledger for long.
const LISTING_SILENCE: Duration = Duration::from_secs(30);

/// Requests run on threads of their own, so that any thread may wait for them.
static RUNTIME: LazyLock<io::Result<Runtime>> = LazyLock::new(|| {
    tokio::runtime::Builder::new_multi_thread().worker_threads(2).enable_all().build()
});

/// The name of an object, with the key that opens it.
#[derive(Clone, Serialize, Deserialize)]
pub struct Item {
    pub(crate) name: String,
    pub(crate) key: [u8; 32],
}

impl Item {
    /// A new name in `folder`, with a new key.
    ///
    /// # Errors
    /// A fault when the system's generator fails.
    pub fn new_in(folder: &str) -> Result<Self> {
        Ok(Self { name: format!("{folder}/{}", random_name()?), key: fresh()? })
    }

    /// Its name below the address of the storage.
    #[must_use]
    pub fn name(&self) -> &str {
        &self.name
    }
}

/// An opened storage.
#[derive(Clone)]
pub struct Storage {
    store: Arc<dyn ObjectStore>,
    root: Key,
    address: String,
}

impl Storage {
    /// The storage of an instance's cluster, in a folder that nothing else uses; `None` without a cluster.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn of(instance: &Instance) -> Result<Option<Self>> {
        let own = |it: &str| Self::open(&format!("{it}/{}", unique_name(instance)?));
        instance.config.cluster.as_ref().map(|it| own(&it.storage)).transpose()
    }

    /// The same for writing: a shared folder is made if it is missing. A purge must not, or an unmounted one would look clean.
    ///
    /// # Errors
    /// As [`Self::open`].
    pub fn prepared(instance: &Instance) -> Result<Option<Self>> {
        if let Some(cluster) =
            instance.config.cluster.as_ref().filter(|it| !it.storage.starts_with("s3://"))
        {
            let folder = Path::new(&cluster.storage).join(unique_name(instance)?);
            std::fs::create_dir_all(folder).map_err(|cause| failed(&cluster.storage, &cause))?;
        }
        Self::of(instance)
    }

    /// The storage at `s3://bucket/prefix`, or in a folder by its absolute path.
    ///
    /// # Errors
    /// `C03` when the address is invalid, or the folder is missing.
    pub fn open(address: &str) -> Result<Self> {
        let failed = |cause: &dyn Display| failed(address, cause);
        let (store, root): (Arc<dyn ObjectStore>, _) =
            if let Some(rest) = address.strip_prefix("s3://") {
                let (name, prefix) = rest.split_once('/').unwrap_or((rest, ""));
                (
                    Arc::new(bucket(name).map_err(|it| failed(&it))?),
                    key_of(prefix).map_err(|it| failed(&it))?,
                )
            } else {
                let folder = LocalFileSystem::new_with_prefix(address).map_err(|it| failed(&it))?;
                (Arc::new(folder.with_automatic_cleanup(true)), Key::default())
            };
        Ok(Self { store, root, address: address.to_owned() })
    }

    /// What [`Self::open`] opens it by.
    #[must_use]
    pub fn address(&self) -> &str {
        &self.address
    }

    /// Stores bytes, whole or not at all.
    ///
    /// # Errors
    /// `C03` when the storage fails.
    pub fn put(&self, item: &Item, plain: &[u8]) -> Result<()> {
        let encrypt = || {
            let room = Vec::with_capacity(plain.len() + plain.len() / 512 + 64);
            let mut out = Encrypting::new(room, Path::new(&item.name), Some(&item.key))?;
            out.write_all(plain)?;
            out.finish()
        };
        let bytes = encrypt().map_err(|cause| failed(&self.address, &cause))?;
        self.wait(s3::put(Arc::clone(&self.store), self.key(&item.name), bytes.into()))
    }

    /// Some objects, in their order; each is decrypted as far as it is read.
    ///
    /// # Errors
    /// `C03` when the storage fails or lacks one.
    pub fn get_all(&self, items: &[Item]) -> Result<Vec<Plain>> {
        let keys: Vec<Key> = items.iter().map(|it| self.key(&it.name)).collect();
        let store = Arc::clone(&self.store);
        let get = move |key: Key| {
            let store = Arc::clone(&store);
            async move { store.get(&key).await?.bytes().await }
        };
        let all: Vec<_> =
            self.wait(stream::iter(keys).map(get).buffered(REQUESTS).try_collect())?;
        let open = |(bytes, item): (_, &Item)| {
            Plain::of_bytes(bytes, Path::new(&item.name), &item.key)
                .map_err(|cause| self.damaged(item, &cause))
        };
        all.into_iter().zip(items).map(open).collect()
    }

    /// Whether an object is there.
    ///
    /// # Errors
    /// `C03` when the storage fails.
    pub fn has(&self, item: &Item) -> Result<bool> {
        let (store, key) = (Arc::clone(&self.store), self.key(&item.name));
        self.wait(async move {
            match store.head(&key).await {
                Err(object_store::Error::NotFound { .. }) => Ok(false),
                found => found.map(|_| true),
            }
        })
    }

    /// The bytes of an object.
    ///
    /// # Errors
    /// `C03` when the storage fails, or the object was changed.
    pub fn get(&self, item: &Item) -> Result<bytes::Bytes> {
        let whole = |it: &Plain| it.range(0, usize::try_from(it.len()).unwrap_or(usize::MAX));
        let bytes = self.get_all(std::slice::from_ref(item))?.first().map(whole).transpose();
        bytes.map(Option::unwrap_or_default).map_err(|cause| self.damaged(item, &cause))
    }

    /// Stores a value, compressed.
    ///
    /// # Errors
    /// As [`Self::put`].
    pub fn send(&self, item: &Item, value: &impl Serialize) -> Result<()> {
        let packed = zstd::encode_all(&encode(value)?[..], 1);
        self.put(item, &packed.map_err(|cause| Error::fault_from(Code::F03, cause))?)
    }

    /// The value that [`Self::send`] stored.
    ///
    /// # Errors
    /// As [`Self::get`].
    pub fn receive<T: DeserializeOwned>(&self, item: &Item) -> Result<T> {
        let bytes = zstd::decode_all(&self.get(item)?[..]);
        decode(&bytes.map_err(|cause| self.damaged(item, &cause))?)
    }

    /// The objects below a folder.
    ///
    /// # Errors
    /// `C03` when the storage fails.
    pub fn list(&self, folder: &str) -> Result<Vec<Listed>> {
        let (mut names, mut all) = (self.store.list(Some(&self.key(folder))), Vec::new());
        let all = self.wait(async move {
            let silent = |_| object_store::Error::Generic {
                store: "storage",
                source: "no answer for 30 s".into(),
            };
            while let Some(next) = timeout(LISTING_SILENCE, names.next()).await.map_err(silent)? {
                all.push(next?);
            }
            Ok(all)
        })?;
        let listed = |it: object_store::ObjectMeta| {
            let name = it.location.prefix_match(&self.root)?.collect::<Key>().to_string();
            Some(Listed { name, bytes: it.size })
        };
        Ok(all.into_iter().filter_map(listed).collect())
    }

    /// Removes objects; one that is gone already is no fault.
    ///
    /// # Errors
    /// `C03` when the storage fails.
    pub fn remove(&self, listed: &[Listed]) -> Result<()> {
        let keys: Vec<_> = listed.iter().map(|it| Ok(self.key(&it.name))).collect();
        let removed = self.store.delete_stream(stream::iter(keys).boxed()).map(|it| match it {
            Ok(_) | Err(object_store::Error::NotFound { .. }) => Ok(()),
            Err(cause) => Err(cause),
        });
        self.wait(removed.try_collect())
    }

    /// The fault of an object that does not decrypt.
    #[must_use]
    pub fn damaged(&self, item: &Item, cause: &dyn Display) -> Error {
        Error::fault(Code::C03, format!("an object of the cluster's storage is damaged: {cause}"))
            .at(format!("{}/{}", self.address, item.name))
            .remedy("run `quorate cluster sync --all`, and then the command again")
    }

    fn key(&self, name: &str) -> Key {
        name.split('/').fold(self.root.clone(), Key::join)
    }

    fn wait<T: Send + 'static>(
        &self,
        request: impl Future<Output = object_store::Result<T>> + Send + 'static,
    ) -> Result<T> {
        let failed = |cause: &dyn Display| failed(&self.address, cause);
        let (done, answer) = std::sync::mpsc::channel();
        RUNTIME
            .as_ref()
            .map_err(|it| failed(it))?
            .spawn(async move { done.send(request.await).is_ok() });
        answer.recv().map_err(|it| failed(&it))?.map_err(|it| failed(&it))
    }
}

/// An object of a storage.
#[derive(Clone, Debug)]
pub struct Listed {
    /// Its name below the address of the storage.
    pub name: String,
    /// Its size.
    pub bytes: u64,
}

impl fmt::Debug for Storage {
    fn fmt(&self, out: &mut fmt::Formatter<'_>) -> fmt::Result {
        out.write_str(&self.address)
    }
}

/// A value as it passes between the nodes of a cluster, which all run the same program.
///
/// # Errors
/// A fault for a value that cannot be written.
pub fn encode(value: &impl Serialize) -> Result<Vec<u8>> {
    postcard::to_vec(value).map_err(|cause| Error::fault_from(Code::F03, cause))
}

/// The value that [`encode`] wrote.
///
/// # Errors
/// A fault for other bytes.
pub fn decode<T: DeserializeOwned>(bytes: &[u8]) -> Result<T> {
    postcard::from_bytes(bytes).map_err(|cause| Error::fault_from(Code::F03, cause))
}

fn failed(address: &str, cause: &dyn Display) -> Error {
    Error::fault(Code::C03, format!("the cluster's storage failed: {cause}")).at(address).remedy(
        "check that every node can read and write there (for S3: AWS_ACCESS_KEY_ID, AWS_SECRET_ACCESS_KEY, AWS_REGION, \
         AWS_ENDPOINT_URL, and AWS_ALLOW_HTTP=true for an address without TLS)",
    )
}
