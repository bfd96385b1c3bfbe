//! Shopify's translations. Products, collections, pages and articles are found by their handles, other texts by their
//! wording.

use std::collections::{BTreeMap, BTreeSet, HashMap};

use cart_client::posts::{PostFilter, PostsApi};
use cart_client::translations::ContentTranslationsApi;
use catalogue_files::{Record, RecordFile, TranslatedObject, TranslatedText};
use catalogue_values::html;
use domain::Language;
use products_client::translations::TranslationsApi;
use service::imports::Outcome;
use service::{Error, PageQuery};
use translation::TranslatableKind::{self as Kind, Category, Menu, Page, Product, ShippingMethod};
use translation::{SaveTranslations, TextChange, TextFormat, Translation, TranslationField, TranslationFilter};

use super::html::{Site, liquid_notice};
use super::model::{BLOGS, Content, Listing, PAGES, Subject, page_slug, policy_id, post_slug};
use super::{Run, markdown, repository, unreachable};
use crate::batch::Stop;
use crate::model::report::Report;
use crate::remembered::{Decision, Fingerprint};
use crate::repository::leases::Job;

/// Shopify's types that name no owner, with the kinds of objects and the fields in which their wording is looked for.
const WORDINGS: [(&str, &[(Kind, &str)]); 6] = [
    ("PRODUCT_OPTION", &[(Kind::Option, "name")]),
    ("PRODUCT_OPTION_VALUE", &[(Kind::Option, "name")]),
    ("LINK", &[(Menu, "link.")]),
    ("DELIVERY_METHOD_DEFINITION", &[(ShippingMethod, "")]),
    ("METAFIELD", &[(Kind::Option, "name"), (Product, "field.")]),
    ("MEDIA_IMAGE", &[(Product, "imageAlt.")]),
];

/// A field, with the kind and id of its object.
type Place = (Kind, String, TranslationField);

/// The shop's texts, which are read once.
#[derive(Default)]
pub struct Targets {
    /// By language and the original wording. Products have only their fields and alt texts here.
    wordings: HashMap<(Language, String), Vec<Place>>,
    /// By language and id.
    pages: HashMap<(Language, String), Translation>,
    /// The keys of the texts that this pass has decided.
    saved: BTreeSet<String>,
}

impl Run<'_> {
    /// Previews or imports a file of translations.
    pub async fn translated(mut self, job: &Job, mut file: Box<RecordFile>) -> Result<(), Stop> {
        let (summary, mut issues) = (Report::of_records(&file).summary, std::mem::take(&mut file.issues));
        let entries =
            tokio::task::spawn_blocking(move || Vec::from_iter(file.entries())).await.map_err(Error::internal)?;
        let (mut listing, mut objects) = (Listing::default(), Vec::new());
        for entry in entries {
            issues.extend(entry.issues);
            if let Some(Record::Translations(object)) = entry.record {
                objects.push((entry.line, *object));
            }
        }
        let locales = self.locales(&objects, &mut listing.notices);
        for language in locales.iter().filter_map(|locale| Language::spoken(locale)) {
            self.load_targets(language, &objects).await.map_err(unreachable)?;
        }
        let hosts =
            BTreeSet::from_iter(self.remembered.keys().filter_map(|key| key.strip_prefix("id ")?.split(' ').next()));
        self.site = Site(hosts.into_iter().filter_map(|host| format!("https://{host}").parse().ok()).collect());
        let (mut unused, mut policies) = (BTreeMap::<String, usize>::new(), Vec::new());
        for (line, TranslatedObject { kind, id, handle, mut texts }) in objects {
            let label = format!("{} {}", kind.to_lowercase(), handle.as_ref().unwrap_or(&id));
            let subject = match (kind.as_str(), handle) {
                ("PRODUCT", Some(handle)) => Some(Subject::Product(handle)),
                ("COLLECTION", Some(handle)) => Some(Subject::Collection(handle)),
                ("PAGE", Some(handle)) => Some(Subject::Page(handle)),
                ("SHOP_POLICY", _) => {
                    policies.push(self.policy_slug(texts.first().map_or("", |text| &text.original), &policies)?);
                    policies.last().cloned().map(Subject::Page)
                }
                ("ARTICLE", Some(handle)) => Some(Subject::Article(handle)),
                _ => WORDINGS.iter().find(|(name, _)| *name == kind).map(|(name, _)| Subject::Wording(name)),
            };
            texts.retain(|text| !text.translation.is_empty() && locales.contains(&text.locale));
            let count = texts.len();
            texts.retain(|text| {
                text.market.is_none() && subject.as_ref().is_some_and(|subject| self.has_target(subject, text))
            });
            *unused.entry(kind).or_default() += count - texts.len();
            if let Some(subject) = subject.filter(|_| !texts.is_empty()) {
                listing.add(line, label, Content::Texts(subject, texts));
            }
        }
        let unused = Vec::from_iter(
            unused.iter().filter(|(_, count)| **count > 0).map(|(kind, count)| format!("{count} {kind}")),
        );
        if !unused.is_empty() {
            listing.notices.push(format!(
                "Translations for one market, or of a text that Prost lacks, are left out: {}.",
                unused.join(", ")
            ));
        }
        self.apply_all(job, summary, listing, issues).await
    }

    /// The locales to import, one for each language, with a notice for those that shoppers will not see.
    fn locales(&self, objects: &[(u32, TranslatedObject)], notices: &mut Vec<String>) -> Vec<String> {
        let texts = objects.iter().flat_map(|(_, object)| &object.texts).filter(|text| !text.translation.is_empty());
        let (shop, mut kept) = (self.imports.shop.get(), Vec::<String>::new());
        for locale in BTreeSet::from_iter(texts.map(|text| &text.locale)) {
            let problem = match Language::spoken(locale) {
                None => "are left out, because Prost does not have this language",
                Some(language) if language == shop.language(None) => {
                    "are left out, because it is the shop's first language"
                }
                language if kept.iter().any(|other| Language::spoken(other) == language) => {
                    "are left out, because Prost has one translation per language"
                }
                Some(language) => {
                    kept.push(locale.clone());
                    if shop.languages.contains(&language) {
                        continue;
                    }
                    "are imported, and shown once you add this language in the settings"
                }
            };
            notices.push(format!("The translations into \"{locale}\" {problem}."));
        }
        kept
    }

    /// The slug of the imported policy that has this wording, and is not yet `taken`. The file does not name policies.
    fn policy_slug(&self, original: &str, taken: &[String]) -> Result<String, Error> {
        let id = Fingerprint::of(&policy_id(original))?;
        let keys = self.remembered.iter().filter(|(_, last)| last.in_source == id).map(|(key, _)| key);
        let slugs = keys.filter_map(|key| Some(key.strip_prefix("id ")?.split_once(PAGES)?.1.to_owned()));
        Ok(slugs.filter(|slug| !taken.contains(slug)).min().unwrap_or_default())
    }

    async fn list(
        &self,
        language: Language,
        kind: Kind,
        q: Option<String>,
        mut keep: impl FnMut(Translation),
    ) -> Result<(), Error> {
        let (filter, mut query) =
            (TranslationFilter { language: language.to_string(), kind, status: None, q }, PageQuery::first(100));
        loop {
            let page = match kind {
                Product | Category | Kind::Option => {
                    self.imports.products.list_translations(&self.caller, &filter, &query).await?
                }
                _ => self.cart.list_content_translations(&self.caller, &filter, &query).await?,
            };
            page.items.into_iter().for_each(&mut keep);
            let Some(cursor) = page.next_cursor else { return Ok(()) };
            query.cursor = Some(cursor);
        }
    }

    async fn load_targets(&mut self, language: Language, objects: &[(u32, TranslatedObject)]) -> Result<(), Error> {
        let used = WORDINGS.iter().filter(|(name, _)| objects.iter().any(|(_, object)| object.kind == *name));
        let (used, mut targets) =
            (Vec::from_iter(used.flat_map(|(_, places)| *places)), std::mem::take(&mut self.targets));
        for kind in [Kind::Option, Menu, ShippingMethod, Product] {
            let keep = |object: Translation| {
                for field in object.fields.into_iter().filter(|field| kind != Product || field.key.contains('.')) {
                    targets.wordings.entry((language, field.original.clone())).or_default().push((
                        kind,
                        object.id.clone(),
                        field,
                    ));
                }
            };
            if used.iter().any(|(other, _)| *other == kind) {
                self.list(language, kind, None, keep).await?;
            }
        }
        self.list(language, Page, None, |page| drop(targets.pages.insert((language, page.id.clone()), page))).await?;
        self.targets = targets;
        Ok(())
    }

    fn wordings(&self, name: &str, text: &TranslatedText) -> Vec<Place> {
        let places =
            Vec::from_iter(WORDINGS.iter().filter(|(other, _)| *other == name).flat_map(|(_, places)| *places));
        let found = Language::spoken(&text.locale)
            .and_then(|language| self.targets.wordings.get(&(language, text.original.clone())));
        let mut found = found.cloned().unwrap_or_default();
        found.retain(|(kind, _, field)| places.iter().any(|(other, key)| other == kind && field.key.starts_with(key)));
        found
    }

    fn has_target(&self, subject: &Subject, text: &TranslatedText) -> bool {
        match subject {
            Subject::Wording(name) => !self.wordings(name, text).is_empty(),
            _ => text.field == "handle" || field_key(subject, text).is_some(),
        }
    }

    /// The kind, id and path of the object with a handle. A page or post that was made in Prost has another text.
    async fn locate(
        &self,
        subject: &Subject,
        texts: &[TranslatedText],
    ) -> Result<Option<(Kind, String, String)>, Error> {
        let is_imported = |path: &str| self.remembered.keys().any(|key| key.starts_with("id ") && key.ends_with(path));
        Ok(match subject {
            Subject::Product(handle) => {
                let found =
                    repository::variants(&self.imports.database.read().await?, std::slice::from_ref(handle)).await?;
                found
                    .get(handle)
                    .map(|variants| (Product, variants[0].group_id.to_string(), format!("/products/{handle}")))
            }
            Subject::Collection(handle) => {
                let path = format!("/collections/{handle}");
                let id = repository::category(&self.imports.database.read().await?, &path).await?;
                let category = self.categories.iter().find(|one| id.map_or(one.slug == *handle, |id| one.id == id));
                category.map(|category| (Category, category.id.to_string(), path))
            }
            Subject::Page(handle) => {
                let (slug, path) = (page_slug(handle), format!("{PAGES}{}", page_slug(handle)));
                (self.pages.contains_key(&slug) && is_imported(&path)).then(|| (Page, format!("page:{slug}"), path))
            }
            Subject::Article(handle) => {
                let filter = PostFilter { slug: Some(post_slug(handle)), ..PostFilter::default() };
                let mut posts = self.cart.list_posts(&self.caller, &filter, &PageQuery::first(100)).await?.items;
                // Two blogs can use the same handle.
                if posts.len() > 1 {
                    posts.retain(|post| texts.iter().any(|text| text.original == post.title));
                }
                let found = posts
                    .first()
                    .map(|post| (Page, format!("post:{}", post.id), format!("{BLOGS}{}/{}", post.blog, post.slug)));
                found.filter(|(.., path)| is_imported(path))
            }
            Subject::Wording(_) => None,
        })
    }

    pub(super) async fn save_texts(&mut self, subject: Subject, texts: Vec<TranslatedText>) -> Result<Outcome, Error> {
        let (target, mut decisions) = (self.locate(&subject, &texts).await?, Vec::new());
        for text in &texts {
            let Some(language) = Language::spoken(&text.locale) else { continue };
            let places = match (&subject, &target) {
                (Subject::Wording(name), _) => self.wordings(name, text),
                (_, None) => {
                    return Ok(Outcome::skipped(
                        "The shop does not have it from Shopify. Import the products and the content first.",
                    ));
                }
                (_, Some((.., path))) if text.field == "handle" => {
                    let folder = path.rsplit_once('/').unwrap_or_default().0;
                    self.redirect(vec![format!("/{}{folder}/{}", text.locale, text.translation)], path).await?;
                    continue;
                }
                (_, Some((kind, id, _))) => {
                    let mut object = self.targets.pages.get(&(language, id.clone())).cloned();
                    if object.is_none() {
                        self.list(language, *kind, Some(id.clone()), |found| object = Some(found)).await?;
                    }
                    let Some(object) = object else { continue };
                    let key = field_key(&subject, text).unwrap_or_default();
                    // A field that is empty in both languages is not listed.
                    let field =
                        object.fields.into_iter().find(|field| field.key == key).unwrap_or_else(|| TranslationField {
                            key: key.to_owned(),
                            format: TextFormat::Text,
                            max_length: usize::MAX,
                            original: String::new(),
                            text: None,
                            status: translation::TranslationStatus::Missing,
                        });
                    vec![(*kind, id.clone(), field)]
                }
            };
            for place in places {
                decisions.push(self.save_text(language, text, place).await?);
            }
        }
        let has = |wanted: Decision| decisions.contains(&wanted);
        self.notices.extend(has(Decision::Kept).then(|| "A translation that was set in Prost is kept.".to_owned()));
        Ok([Decision::Change, Decision::Create]
            .into_iter()
            .find(|one| has(*one))
            .unwrap_or(Decision::Unchanged)
            .outcome())
    }

    async fn save_text(
        &mut self,
        language: Language,
        source: &TranslatedText,
        (kind, id, field): Place,
    ) -> Result<Decision, Error> {
        let mut text = source.translation.replace("\r\n", "\n");
        if matches!(field.format, TextFormat::Html | TextFormat::Markdown) || html::has_markup(&text) {
            text = self.localise(&text, None).await?.0;
            text = match field.format {
                TextFormat::Html => text,
                TextFormat::Markdown => markdown::of(&text)?,
                TextFormat::Line | TextFormat::Text => html::text_of_sanitized(&text),
            };
        } else {
            self.notices.extend(liquid_notice(&text));
        }
        let (key, value) = (format!("text {language} {id} {}", field.key), Some(text.clone()));
        // Several rows can have one wording, and the first counts.
        if !self.targets.saved.insert(key.clone()) {
            return Ok(Decision::Unchanged);
        } else if text.chars().count() > field.max_length {
            self.notices.push(format!(
                "The {} in \"{language}\" has over {} characters, and is left out.",
                source.field, field.max_length
            ));
            return Ok(Decision::Unchanged);
        }
        let mut in_shop = field.text;
        let decision = self.decide(&key, &value, in_shop.is_some().then_some(&in_shop))?;
        if decision.saves() && self.writes() {
            let fingerprint = source.is_outdated.then(|| translation::fingerprint(""));
            let changes = vec![TextChange { id, key: field.key.clone(), text, fingerprint }];
            let input = SaveTranslations { language: language.to_string(), changes };
            let saved = match kind {
                Product | Category | Kind::Option => {
                    self.imports.products.save_translations(&self.caller, input).await?
                }
                _ => self.cart.save_content_translations(&self.caller, input).await?,
            };
            in_shop = saved.first.fields.into_iter().find(|saved| saved.key == field.key).and_then(|saved| saved.text);
        }
        if decision.is_remembered() {
            self.remember(key, &value, &in_shop).await?;
        }
        Ok(decision)
    }
}

/// Prost's name for a field of an object that has a handle.
fn field_key(subject: &Subject, text: &TranslatedText) -> Option<&'static str> {
    match (subject, text.field.as_str()) {
        (_, "title") => Some("name"),
        (_, "body_html" | "body") => Some("description"),
        (Subject::Product(_), "meta_title") => Some("seoTitle"),
        (Subject::Product(_), "meta_description") => Some("seoDescription"),
        (Subject::Article(_), "summary_html") => Some("excerpt"),
        _ => None,
    }
}
