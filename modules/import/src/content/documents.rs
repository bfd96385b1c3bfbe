//! Pages, posts and menus.

use std::collections::BTreeSet;

use cart_client::pages::{MAX_PAGES, MAX_TITLE_CHARS, PageKind, PagesApi, SavePage};
use cart_client::posts::{PostFilter, PostsApi, SavePost};
use cart_client::storefront::{
    LayoutQuery, MenuHandle, MenuItem, SaveMenu, SaveSections, Section, SectionKind, StorefrontApi,
};
use catalogue_values::html;
use products_client::redirects::{RedirectsApi, ResolveRedirects};
use serde::Serialize;
use service::imports::{Effect, Outcome};
use service::{Error, Found, PageQuery, validate};

use super::html::liquid_notice;
use super::model::{BLOGS, Content, Document, Listing, PAGES, cut, decoded, is_empty};
use super::{Run, markdown};
use crate::remembered::{Decision, Fingerprint, Last};

/// Stands for a document that the source no longer has.
const GONE: &str = "gone";
/// The Markdown of a contact page without text. A page must have some.
const ONLY_FORM: &str = "<!-- The contact form is a section of this page. -->";

/// A document as its owner takes it. Its version is no part of its fingerprint.
#[derive(Clone, Serialize)]
enum Saved {
    Page(SavePage),
    Post(SavePost),
}

impl Saved {
    fn with_version_of(mut self, old: Option<&Saved>) -> Saved {
        match (&mut self, old) {
            (Saved::Page(new), Some(Saved::Page(old))) => new.expected_version = old.expected_version,
            (Saved::Post(new), Some(Saved::Post(old))) => new.expected_revision = old.expected_revision,
            (Saved::Page(new), _) => new.expected_version = None,
            (Saved::Post(new), _) => new.expected_revision = None,
        }
        self
    }
}

fn post_at(path: &str) -> Option<(String, String)> {
    path.strip_prefix(BLOGS)?.split_once('/').map(|(blog, slug)| (blog.to_owned(), slug.to_owned()))
}

impl Run<'_> {
    pub(super) fn key(&self, path: &str) -> String {
        format!("{} {path}", self.scope)
    }

    /// Adds the imported documents that a complete list lacks. They come first, and so free their kinds.
    pub(super) fn add_removed(&self, listing: &mut Listing) -> Result<(), Error> {
        let (site, mut removed) = (self.key(""), Listing::default());
        let mut paths = BTreeSet::from_iter(self.remembered.keys().filter_map(|key| key.strip_prefix(&site)));
        paths.retain(|path| listing.complete.iter().any(|start| path.starts_with(start)));
        let mut ids = Vec::new();
        for document in listing.documents() {
            paths.remove(document.path.as_str());
            ids.push((Fingerprint::of(&document.id)?, &document.path));
        }
        for path in paths.into_iter().filter(|path| !listing.unread.iter().any(|unread| unread == path)) {
            let id = self.remembered.get(&format!("id {site}{path}")).map(|last| last.in_source);
            let successor = ids.iter().find(|(other, _)| Some(*other) == id).map(|(_, path)| (*path).clone());
            removed.add(0, path, Content::Removed { path: path.to_owned(), successor });
        }
        listing.items.splice(..0, removed.items);
        Ok(())
    }

    async fn find(&self, path: &str) -> Result<Option<Saved>, Error> {
        let Some((blog, slug)) = post_at(path) else {
            let page = self.cart.get_page(&self.caller, &path[PAGES.len()..]).await.found()?;
            return Ok(page.map(|page| {
                let cart_client::pages::Page { title, kind, markdown, published, version, .. } = page;
                Saved::Page(SavePage { title, kind, markdown, published, expected_version: Some(version) })
            }));
        };
        let filter = PostFilter { blog: Some(blog), slug: Some(slug), with_content: Some(true) };
        Ok(self.cart.list_posts(&self.caller, &filter, &PageQuery::first(1)).await?.items.pop().map(|post| {
            let (published_at, expected_revision) = (Some(post.published_at), Some(post.revision));
            let cart_client::posts::Post { blog, slug, title, author, excerpt, image_url, markdown, published, .. } =
                post;
            Saved::Post(SavePost {
                blog,
                slug,
                title,
                author,
                excerpt,
                image_url,
                markdown,
                published,
                published_at,
                expected_revision,
            })
        }))
    }

    /// Saves a document, and returns it as the shop has it, without its version.
    async fn put(&mut self, path: &str, document: Saved) -> Result<Option<Saved>, Error> {
        match document {
            Saved::Page(page) => {
                let (slug, kind) = (&path[PAGES.len()..], page.kind);
                validate(&page)?;
                if self.writes() {
                    self.cart.save_page(&self.caller, slug, page).await?;
                }
                self.pages.insert(slug.to_owned(), kind);
            }
            Saved::Post(post) if self.writes() => drop(self.cart.save_post(&self.caller, post).await?),
            Saved::Post(post) => validate(&post)?,
        }
        Ok(self.find(path).await?.map(|saved| saved.with_version_of(None)))
    }

    pub(super) async fn save_document(&mut self, document: Document) -> Result<Outcome, Error> {
        let has_form = document.has_contact_form();
        let Document { id, path, excerpt, published_at, .. } = document;
        let (html, image_url) = self.localise(&document.html, document.image).await?;
        let markdown = if has_form && is_empty(&html) { ONLY_FORM.to_owned() } else { markdown::of(&html)? };
        self.notices.extend(liquid_notice(&format!("{} {}", document.title, excerpt.as_deref().unwrap_or_default())));
        if document.kind.is_some() && html::text_of_sanitized(&html).contains("Shopify") {
            self.notices.push("This legal text names Shopify. Rewrite it before you go live.".to_owned());
        }
        let post = post_at(&path);
        let title = if cut(&document.title, 1).is_empty() {
            path.rsplit('/').next().unwrap_or_default()
        } else {
            &document.title
        };
        let (whole, title) = (cut(title, usize::MAX), cut(title, if post.is_some() { 255 } else { MAX_TITLE_CHARS }));
        self.notices.extend((title != whole).then(|| "The title is cut to the longest that Prost allows.".to_owned()));
        let wanted = if let Some((blog, slug)) = post {
            let (author, published, expected_revision) = (document.author.map(|name| cut(&name, 100)), true, None);
            Saved::Post(SavePost {
                blog,
                slug,
                title,
                author,
                excerpt,
                image_url,
                markdown,
                published,
                published_at,
                expected_revision,
            })
        } else {
            let (slug, mut kind) = (&path[PAGES.len()..], document.kind);
            if self.pages.len() >= MAX_PAGES && !self.pages.contains_key(slug) {
                return Ok(Outcome::refused(format!("A shop has at most {MAX_PAGES} pages.")));
            }
            if let Some((other, _)) = self.pages.iter().find(|(other, taken)| Some(**taken) == kind && *other != slug) {
                self.notices.push(format!("It is an ordinary page, because {PAGES}{other} is this legal text."));
                kind = None;
            }
            let kind = kind.unwrap_or(PageKind::Other);
            Saved::Page(SavePage { title, kind, markdown, published: true, expected_version: None })
        };
        let (key, old) = (self.key(&path), self.find(&path).await?);
        let mut in_shop = old.clone().map(|old| old.with_version_of(None));
        // Earlier releases took policies from the translations, and remembered them without a host.
        if let Some(&last) = self.remembered.get(&format!(" {path}")) {
            self.remembered.entry(key.clone()).or_insert(Last { in_source: Fingerprint::of(&GONE)?, ..last });
        }
        let decision = self.decide(&key, &wanted, in_shop.as_ref())?;
        if decision.saves() {
            in_shop = self.put(&path, wanted.clone().with_version_of(old.as_ref())).await?;
        }
        if decision.is_remembered() {
            self.remember(format!("id {key}"), &id, &id).await?;
            self.remember(key, &wanted, &in_shop).await?;
        }
        if decision != Decision::Deleted {
            self.redirect(document.old_paths, &path).await?;
        }
        if has_form && !matches!(decision, Decision::Deleted | Decision::Kept) {
            self.add_contact_form(&path[PAGES.len()..]).await?;
        }
        Ok(decision.outcome())
    }

    /// Adds the form to a page that has never had sections.
    async fn add_contact_form(&mut self, slug: &str) -> Result<(), Error> {
        let query = LayoutQuery { page: Some(slug.to_owned()) };
        if self.cart.get_layout(&self.caller, &query).await?.revision > 0 {
            return Ok(());
        }
        self.notices
            .push("It gets Prost's contact form, which needs email and an address for staff emails.".to_owned());
        if self.writes() {
            let sections = vec![Section { kind: SectionKind::ContactForm, ..Section::default() }];
            let layout = SaveSections { page: query.page, sections, publish: true, expected_revision: Some(0) };
            self.cart.save_sections(&self.caller, layout).await?;
        }
        Ok(())
    }

    pub(super) async fn unpublish(&mut self, path: &str, successor: Option<String>) -> Result<Outcome, Error> {
        let (key, old) = (self.key(path), self.find(path).await?);
        let (gone, last) = (Fingerprint::of(&GONE)?, self.remembered.get(&key).copied());
        let (Some(mut old), Some(last)) = (old, last.filter(|last| last.in_source != gone)) else {
            return Ok(Outcome::new(Effect::Unchanged));
        };
        if Fingerprint::of(&old.clone().with_version_of(None))? != last.in_shop {
            return Ok(Outcome::skipped("The old shop no longer shows it. It stays as it was edited in Prost."));
        }
        match &mut old {
            Saved::Page(page) => (page.published, page.kind) = (false, PageKind::Other),
            Saved::Post(post) => post.published = false,
        }
        let in_shop = self.put(path, old).await?;
        self.remember(key, &GONE, &in_shop).await?;
        if let Some(successor) = successor {
            self.redirect(vec![path.to_owned()], &successor).await?;
        }
        Ok(Outcome::new(Effect::Changed).with_message("The old shop no longer shows it here, so it is unpublished."))
    }

    pub(super) async fn replace(&mut self, old_paths: Vec<String>, target: &str) -> Result<Outcome, Error> {
        self.redirect(old_paths, target).await?;
        Ok(Outcome::new(Effect::Unchanged).with_message(format!("Prost has its own page for this, at {target}.")))
    }

    pub(super) async fn save_menu(&mut self, handle: MenuHandle, mut items: Vec<MenuItem>) -> Result<Outcome, Error> {
        let mut links =
            Vec::from_iter(items.iter_mut().flat_map(|item| std::iter::once(&mut item.link).chain(&mut item.items)));
        links.retain(|link| link.url.starts_with('/'));
        let lookup =
            ResolveRedirects { paths: links.iter().map(|link| link.url.clone()).collect(), stored_only: false };
        let targets = self.imports.products.resolve_redirects(&self.caller, lookup).await?.targets;
        for (link, target) in links.into_iter().zip(targets) {
            link.url = target.unwrap_or(link.url.clone());
            link.page = link.url.strip_prefix(PAGES).filter(|slug| self.pages.contains_key(*slug)).map(str::to_owned);
            let slug = link.url.strip_prefix("/collections/").map(decoded);
            link.category_id = self.categories.iter().find(|one| Some(&one.slug) == slug.as_ref()).map(|one| one.id);
        }
        let (key, old) = (format!("menu {handle}"), self.cart.get_menu(&self.caller, handle).await?);
        let decision = self.decide(&key, &items, (old.revision > 0).then_some(&old.items))?;
        let menu = SaveMenu { items: items.clone(), expected_revision: Some(old.revision) };
        validate(&menu)?;
        if decision.saves() && self.writes() {
            self.cart.save_menu(&self.caller, handle, menu).await?;
        }
        if decision.is_remembered() {
            self.remember(key, &items, &items).await?;
        }
        Ok(decision.outcome())
    }
}
