//! Handlers of imports and the export, used by HTTP and in-process clients alike.

use std::collections::HashSet;

use axum::body::Bytes;
use cart_client::pages::PagesApi;
use cart_client::posts::{PostFilter, PostsApi};
use catalogue_files::{write_headings, write_product};
use database::Transaction;
use domain::ProductGroupId;
use products::importing::{self, writing_actor};
use products_client::ProductsClient;
use products_client::imports::{
    CreateImport, DecimalSeparator, ExportPart, ExportQuery, Import, ImportId, ImportLine, ImportOptions, ImportStatus,
    ImportsApi, LineKind, MoveProof, MoveReport, RecordKind, RemoteImages,
};
use service::idempotency::{self, Operation};
use service::{Caller, Error, Page, PageQuery, async_methods, pagination, validate};
use sha2::{Digest, Sha256};
use uuid::Uuid;

use super::model::categories::Tree;
use super::model::export;
use super::model::job::{self, Access, Command, no_import};
use super::repository::{downloads, files, jobs, lines, moves, shop};
use super::settings::proposal;
use super::{Imports, proof};

/// A part of the export ends with the product that reaches this many variants.
const EXPORT_VARIANTS: i64 = 500;
/// The move report knows the posts on this many pages of their list.
const MAX_POST_PAGES: usize = 100;

#[async_methods]
impl ImportsApi for Imports {
    async fn create_import(&self, caller: &Caller, new: CreateImport) -> Result<Import, Error> {
        let actor = writing_actor(caller)?;
        validate(&new)?;
        let size_bytes = job::checked_size(new.size_bytes)?;
        let operation = Operation::new(ProductsClient::CREATE_IMPORT, caller, None, &new)?;
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move { jobs::insert(tx, &new.file_name, size_bytes, &actor).await })
        })
        .await
    }

    async fn upload_chunk(&self, caller: &Caller, id: ImportId, number: u32, bytes: Bytes) -> Result<(), Error> {
        let input = (id, number, hex::encode(Sha256::digest(&bytes)));
        let operation = Operation::new(ProductsClient::UPLOAD_CHUNK, caller, None, &input)?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let import = lock_for(tx, &caller, id, Command::Upload).await?;
                // Only a fetched file has a kind before its preview.
                if import.kind.is_some() {
                    return Err(Error::conflict("import_status_conflict", "the import is fetched from another shop"));
                }
                job::check_chunk(import.size_bytes, number, bytes.len())?;
                files::store(tx, id, number, &bytes).await
            })
        })
        .await
    }

    async fn preview_import(&self, caller: &Caller, id: ImportId, options: ImportOptions) -> Result<Import, Error> {
        validate(&options)?;
        let input = (id, &options);
        let operation = Operation::new(ProductsClient::PREVIEW_IMPORT, caller, None, &input)?;
        let caller = caller.clone();
        let queue = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let import = lock_for(tx, &caller, id, Command::Preview).await?;
                if files::count(tx, id).await? < job::chunk_count(import.size_bytes) {
                    return Err(Error::conflict("upload_incomplete", "the file has not been uploaded completely"));
                }
                jobs::queue_preview(tx, id, &options, &job::allowed_kinds(&caller, Access::Write)).await
            })
        });
        queue.await.inspect(|_| self.queued.notify_one())
    }

    async fn start_import(&self, caller: &Caller, id: ImportId) -> Result<Import, Error> {
        let actor = writing_actor(caller)?;
        let operation = Operation::new(ProductsClient::START_IMPORT, caller, None, &id)?;
        let caller = caller.clone();
        let hosts = self.hosts;
        let queue = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                lock_for(tx, &caller, id, Command::Start).await?;
                jobs::queue_import(tx, id, &actor, hosts).await
            })
        });
        queue.await.inspect(|_| self.queued.notify_one())
    }

    async fn cancel_import(&self, caller: &Caller, id: ImportId) -> Result<Import, Error> {
        let operation = Operation::new(ProductsClient::CANCEL_IMPORT, caller, None, &id)?;
        let caller = caller.clone();
        idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                lock_for(tx, &caller, id, Command::Cancel).await?;
                files::delete(tx, id).await?;
                downloads::delete(tx, id).await?;
                let import = jobs::cancel(tx, id).await?;
                if import.summary.is_none() {
                    lines::delete(tx, id).await?;
                }
                Ok(job::shown_to(&caller, import))
            })
        })
        .await
    }

    async fn import(&self, caller: &Caller, id: ImportId) -> Result<Import, Error> {
        let import = jobs::find(&self.database.read().await?, id).await?.ok_or_else(no_import)?;
        Ok(job::shown_to(caller, import))
    }

    async fn imports(&self, caller: &Caller, page: &PageQuery) -> Result<Page<Import>, Error> {
        Ok(jobs::list(&self.database.read().await?, page).await?.map(|import| job::shown_to(caller, import)))
    }

    async fn import_lines(
        &self,
        caller: &Caller,
        id: ImportId,
        kind: LineKind,
        page: &PageQuery,
    ) -> Result<Page<ImportLine>, Error> {
        let db = self.database.read().await?;
        let import = jobs::find(&db, id).await?.ok_or_else(no_import)?;
        job::authorise(caller, import.records().unwrap_or_default(), Access::Read)?;
        lines::list(&db, id, kind, page).await
    }

    async fn export(&self, _caller: &Caller, query: &ExportQuery) -> Result<ExportPart, Error> {
        let after: Option<ProductGroupId> = query.cursor.as_deref().map(pagination::decode).transpose()?;
        let db = self.database.read().await?;
        let next = shop::next_groups(&db, after.unwrap_or(ProductGroupId(Uuid::nil())), EXPORT_VARIANTS + 1).await?;
        let group_ids = export::part(&next, EXPORT_VARIANTS);
        let products = shop::products(&db, &group_ids, &shop::variant_ids(&db, &group_ids).await?).await?;
        let mut categories = Tree::default();
        shop::add_categories(&db, &products, &mut categories).await?;
        drop(db);

        let separator = export::decimal_separator(query.decimal_separator.unwrap_or(DecimalSeparator::Point));
        let fields = self.product_fields();
        let mut csv = if after.is_none() { write_headings(&fields, separator) } else { String::new() };
        for product in products.values().filter_map(|shop| export::product(shop, &categories)) {
            csv += &write_product(&product, &fields, separator);
        }
        let variants: usize = products.values().map(|shop| shop.variants.len()).sum();
        Ok(ExportPart {
            csv,
            variants: u32::try_from(variants).map_err(Error::internal)?,
            next_cursor: group_ids
                .last()
                .filter(|_| group_ids.len() < next.len())
                .map(pagination::encode)
                .transpose()?,
        })
    }

    async fn remote_images(&self, _caller: &Caller) -> Result<RemoteImages, Error> {
        Ok(RemoteImages { count: shop::remote_images(&self.database.read().await?).await? })
    }

    async fn move_report(&self, caller: &Caller) -> Result<MoveReport, Error> {
        let (cart, visitor) = (&self.owners()?.cart, Caller::anonymous(caller.correlation_id));
        let (pages, mut posts, mut query) =
            (cart.list_pages(&visitor).await?, HashSet::new(), PageQuery::first(pagination::MAX_LIMIT));
        for _ in 0..MAX_POST_PAGES {
            let page = cart.list_posts(&visitor, &PostFilter::default(), &query).await?;
            posts.extend(
                page.items
                    .iter()
                    .flat_map(|post| [format!("/blogs/{}", post.blog), format!("/blogs/{}/{}", post.blog, post.slug)]),
            );
            query.cursor = page.next_cursor;
            if query.cursor.is_none() {
                break;
            }
        }
        let db = self.database.read().await?;
        let mut kinds = Vec::new();
        for kind in job::allowed_kinds(caller, Access::Read) {
            kinds.extend(moves::report(&db, kind).await?);
        }
        let (broken_url_count, broken_urls) =
            importing::broken_urls(&db, |path| posts.contains(path) || pages.at_old_path(path).is_some()).await?;
        Ok(MoveReport { kinds, remote_images: shop::remote_images(&db).await?, broken_url_count, broken_urls })
    }

    async fn move_proof(&self, caller: &Caller) -> Result<MoveProof, Error> {
        self.prove(caller).await
    }

    async fn propose_zones(&self, caller: &Caller) -> Result<Import, Error> {
        let (actor, kinds) = (writing_actor(caller)?, job::allowed_kinds(caller, Access::Write));
        let sales = proof::repository::latest(&self.database.read().await?, proof::repository::KEPT).await?;
        let unsure = proof::repository::without_pickup(&self.database.read().await?).await?;
        let seller = self.shop.get().seller.clone();
        let proposed =
            tokio::task::spawn_blocking(move || serde_json::to_vec(&proposal::propose(sales, &unsure, &seller)));
        let file = proposed.await.map_err(Error::internal)?.map_err(Error::internal)?;
        let operation = Operation::new(ProductsClient::PROPOSE_ZONES, caller, None, &())?;
        let queue = idempotency::write(&self.database, operation, move |tx| {
            Box::pin(async move {
                let id = jobs::insert(tx, "Proposed from your orders", 0, &actor).await?.id;
                jobs::set_kind(tx, id, RecordKind::Settings).await?;
                files::append(tx, id, &file).await?;
                jobs::queue_preview(tx, id, &ImportOptions { keep_edits: true, ..ImportOptions::default() }, &kinds)
                    .await
            })
        });
        queue.await.inspect(|_| self.queued.notify_one())
    }
}

/// Locks an import whose kind and status allow the caller's command.
async fn lock_for(tx: &Transaction, caller: &Caller, id: ImportId, command: Command) -> Result<Import, Error> {
    let import = jobs::lock(tx, id).await?.ok_or_else(no_import)?;
    // The uploader of a forbidden file can still delete it.
    if (import.status, command) != (ImportStatus::Failed, Command::Cancel) {
        job::authorise(caller, import.records().unwrap_or_default(), Access::Write)?;
    }
    job::check(import.status, command)?;
    Ok(import)
}
