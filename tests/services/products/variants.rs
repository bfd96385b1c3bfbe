//! Groups of variants, drafts, attribute facets and price history.

use events::ProductUpdated;
use products_client::{
    BulkUpdate, CreateCategory, CreateProduct, GroupsApi, OptionChange, Product, ProductFilter, ProductOption,
    ProductSort, ProductsApi, RelatedQuery, SuggestionQuery, UpdateGroup, UpdateProduct, ValueCount,
};
use service::PageQuery;

use crate::products::support::{Shop, euros, new_product};

fn options(size: &str, colour: &str) -> Option<Vec<ProductOption>> {
    Some(vec![ProductOption::new("Size", size), ProductOption::new("Colour", colour)])
}

/// Cap: S / Red at 10.00 (sold out), L / Red at 12.00, L / Blue at 14.00. And a simple Mug at 11.00.
pub async fn caps_and_a_mug(shop: &Shop) -> Vec<Product> {
    let category = CreateCategory { name: "Gifts".into(), ..Default::default() };
    let category_id = Some(shop.products.create_category(&shop.admin, category).await.unwrap().id);
    let first = CreateProduct {
        options: options("S", "Red"),
        brand: Some("Acme".into()),
        tags: Some(vec!["wool".into(), "sale, winter".into()]),
        images: vec!["/a.jpg".into(), "/b.jpg".into()],
        description_html: Some("<p onclick=x>Warm <b>wool</b></p>".into()),
        category_id,
        ..CreateProduct::new("Cap", "CAP S/R", euros("10.00"))
    };
    let mut all = vec![shop.create(first).await];
    for (colour, price) in [("Red", "12.00"), ("Blue", "14.00")] {
        let variant = CreateProduct {
            group_id: Some(all[0].group_id),
            options: options("L", colour),
            stock_quantity: 5,
            ..CreateProduct::new("Cap", format!("CAP L/{colour}"), euros(price))
        };
        all.push(shop.create(variant).await);
    }
    let mug = CreateProduct::new("Mug", "MUG", euros("11.00"));
    all.push(shop.create(CreateProduct { brand: Some("Kiln".into()), stock_quantity: 1, category_id, ..mug }).await);
    all
}

fn grouped() -> ProductFilter {
    ProductFilter { grouped: Some(true), ..Default::default() }
}

fn counts(values: &[ValueCount]) -> Vec<(&str, i32)> {
    values.iter().map(|counted| (counted.value.as_str(), counted.count)).collect()
}

#[tokio::test]
async fn a_group_sums_up_its_variants_which_inherit_shared_fields() {
    let shop = Shop::without_consumers().await;
    let all = caps_and_a_mug(&shop).await;
    let blue = &all[2];
    assert_eq!((blue.name.as_str(), blue.brand.as_deref()), ("Cap - L / Blue", Some("Acme")));
    assert_eq!((blue.description.as_deref(), &blue.images), (Some("Warm wool"), &all[0].images));

    let group = shop.products.group_by_slug(&shop.anyone, "cap").await.unwrap();
    assert_eq!((group.name.as_str(), group.description_html.as_deref()), ("Cap", Some("<p>Warm <b>wool</b></p>")));
    assert_eq!((group.min_price, group.max_price), (euros("10.00"), euros("14.00")));
    assert_eq!((group.variant_count, group.in_stock, group.stock_quantity), (3, true, Some(10)));
    assert_eq!(group.options.iter().map(|option| option.values.join(",")).collect::<Vec<_>>(), ["S,L", "Red,Blue"]);
    assert_eq!(shop.products.variants(&shop.anyone, group.id).await.unwrap(), all[..3]);

    shop.adjust(blue.id, -2).await.unwrap();
    assert_eq!(shop.products.group_by_slug(&shop.anyone, "cap").await.unwrap().stock_quantity, Some(8));
}

#[tokio::test]
async fn variants_must_differ_and_share_their_option_names() {
    let shop = Shop::without_consumers().await;
    let all = caps_and_a_mug(&shop).await;
    for (of, options, code) in [
        (0, options("S", "Red"), "variant_already_exists"),
        (0, Some(vec![ProductOption::new("Size", "M")]), "validation_failed"),
        (0, None, "validation_failed"),
        (3, options("S", "Red"), "validation_failed"),
    ] {
        let new = CreateProduct { group_id: Some(all[of].group_id), options, ..new_product("NEW", 0) };
        assert_eq!(shop.products.create_product(&shop.admin, new).await.unwrap_err().code, code);
    }
    let mug = shop.update(all[3].id, UpdateProduct { options: options("S", "Red"), ..Default::default() }).await;
    assert_eq!(mug.unwrap().name, "Mug - S / Red");
    assert_eq!(shop.products.group_by_slug(&shop.anyone, "mug").await.unwrap().name, "Mug");
}

#[tokio::test]
async fn a_grouped_list_has_the_cheapest_matching_variant_of_each_product() {
    let shop = Shop::without_consumers().await;
    let all = caps_and_a_mug(&shop).await;
    assert_eq!(shop.listed(&ProductFilter::default()).await.len(), 4);
    let by_price = ProductFilter { sort: Some(ProductSort::PriceAsc), ..grouped() };
    for (filter, listed) in [
        (by_price.clone(), &["Cap - S / Red", "Mug"][..]),
        (ProductFilter { in_stock: Some(true), ..by_price }, &["Mug", "Cap - L / Red"]),
        (ProductFilter { q: Some("cap blue".into()), ..grouped() }, &["Cap - L / Blue"]),
        (ProductFilter { q: Some("acme".into()), sort: Some(ProductSort::Relevance), ..grouped() }, &["Cap - S / Red"]),
        (ProductFilter { options: options("L", "Blue"), ..grouped() }, &["Cap - L / Blue"]),
        (ProductFilter { options: options("S", "Blue"), ..grouped() }, &[]),
        (ProductFilter { tags: Some(vec!["sale, winter".into()]), ..grouped() }, &["Cap - S / Red"]),
        (ProductFilter { brands: Some(vec!["Kiln".into()]), ..grouped() }, &["Mug"]),
        (ProductFilter { max_stock: Some(1), ..grouped() }, &["Cap - S / Red", "Mug"]),
    ] {
        assert_eq!(shop.listed(&filter).await, listed, "{filter:?}");
        let facets = shop.products.facets(&shop.anyone, &filter).await.unwrap();
        assert_eq!(facets.total_count as usize, listed.len(), "{filter:?}");
    }
    let facets = shop.products.facets(&shop.anyone, &grouped()).await.unwrap();
    assert_eq!((facets.categories[0].count, facets.in_stock, facets.sold_out), (2, 2, 1));

    let typed = SuggestionQuery { q: "cap".into(), limit: None, grouped: Some(true) };
    assert_eq!(shop.products.suggestions(&shop.anyone, &typed).await.unwrap().len(), 1);
    let query = RelatedQuery { ids: vec![all[1].id, all[3].id], limit: None };
    let related = shop.products.related_products(&shop.anyone, &query).await.unwrap();
    assert_eq!((&related[0].products[..], &related[1].products[..]), (&all[3..], &all[..1]));
}

#[tokio::test]
async fn each_attribute_facet_ignores_its_own_filter() {
    let shop = Shop::without_consumers().await;
    caps_and_a_mug(&shop).await;
    let filter = ProductFilter { brands: Some(vec!["Kiln".into()]), ..grouped() };
    let facets = shop.products.attribute_facets(&shop.anyone, &filter).await.unwrap();
    assert_eq!(counts(&facets.brands), [("Acme", 1), ("Kiln", 1)]);
    assert!(facets.tags.is_empty() && facets.options.is_empty());

    let filter = ProductFilter { options: Some(vec![ProductOption::new("Size", "S")]), ..Default::default() };
    let facets = shop.products.attribute_facets(&shop.anyone, &filter).await.unwrap();
    let options: Vec<_> = facets.options.iter().map(|option| (option.name.as_str(), counts(&option.values))).collect();
    assert_eq!(options, [("Size", vec![("L", 2), ("S", 1)]), ("Colour", vec![("Red", 1)])]);
    assert_eq!(counts(&facets.tags), [("sale, winter", 1), ("wool", 1)]);
}

#[tokio::test]
async fn tags_are_added_and_removed_in_bulk_ignoring_case() {
    let shop = Shop::without_consumers().await;
    let cap = caps_and_a_mug(&shop).await.remove(0);
    let tags = |text: &str| Some(text.split_whitespace().map(str::to_owned).collect());
    for (add, remove, count) in [("Gift Outlet", "", 3), ("gift", "", 0), ("", "OUTLET", 3)] {
        let change = BulkUpdate {
            group_ids: vec![cap.group_id],
            add_tags: tags(add),
            remove_tags: tags(remove),
            ..Default::default()
        };
        assert_eq!(shop.products.update_in_bulk(&shop.admin, change).await.unwrap().count, count);
    }
    let tagged = shop.products.product(&shop.admin, cap.id).await.unwrap();
    assert_eq!(tagged.tags, [cap.tags, vec!["Gift".to_owned()]].concat());
}

#[tokio::test]
async fn shoppers_see_no_trace_of_a_draft() {
    let shop = Shop::without_consumers().await;
    let all = caps_and_a_mug(&shop).await;
    let (cap, mug, anyone, service) = (&all[0], &all[3], &shop.anyone, &shop.products);
    let hide = BulkUpdate { group_ids: vec![cap.group_id], draft: Some(true), ..Default::default() };
    assert_eq!(service.update_in_bulk(&shop.admin, hide).await.unwrap().count, 3);
    assert!(shop.published::<ProductUpdated>().await.iter().all(|event| event.draft && !event.deleted));

    // The admin reads first, so that the drafts are in the cache.
    let with_drafts = ProductFilter { include_drafts: Some(true), ..Default::default() };
    assert_eq!(service.products(&shop.admin, &with_drafts, &PageQuery::default()).await.unwrap().items.len(), 4);
    assert!(service.product(&shop.admin, cap.id).await.unwrap().draft);
    assert_eq!(service.group_by_slug(&shop.admin, "cap").await.unwrap().draft_count, 3);
    assert_eq!(service.variants(&shop.admin, cap.group_id).await.unwrap().len(), 3);

    for filter in [with_drafts, ProductFilter { draft: Some(true), ..Default::default() }] {
        assert_eq!(service.products(anyone, &filter, &PageQuery::default()).await.unwrap_err().status, 401);
        assert_eq!(service.facets(anyone, &filter).await.unwrap_err().status, 401);
        assert_eq!(service.attribute_facets(anyone, &filter).await.unwrap_err().status, 401);
    }
    assert_eq!(shop.listed(&ProductFilter::default()).await, ["Mug"]);
    assert!(shop.listed(&ProductFilter { q: Some("cap".into()), ..Default::default() }).await.is_empty());
    assert!(service.product(anyone, cap.id).await.unwrap_err().is_not_found());
    assert!(service.group_by_slug(anyone, "cap").await.unwrap_err().is_not_found());
    assert!(service.products_by_ids(anyone, &[cap.id]).await.unwrap().is_empty());
    assert!(service.variants(anyone, cap.group_id).await.unwrap().is_empty());
    let typed = SuggestionQuery { q: "cap".into(), ..Default::default() };
    assert!(service.suggestions(anyone, &typed).await.unwrap().is_empty());
    let related = service.related_products(anyone, &RelatedQuery { ids: vec![mug.id], limit: None }).await.unwrap();
    assert!(related[0].products.is_empty());
    let gifts = service.products_by_categories(anyone, &mug.category_ids, &PageQuery::default()).await.unwrap();
    assert_eq!(gifts[0].products.items, std::slice::from_ref(mug));
    let facets = service.facets(anyone, &ProductFilter::default()).await.unwrap();
    assert_eq!((facets.total_count, facets.min_price), (1, Some(euros("11.00"))));
    assert!(service.attribute_facets(anyone, &ProductFilter::default()).await.unwrap().tags.is_empty());

    let another = CreateProduct { group_id: Some(cap.group_id), options: options("M", "Red"), ..new_product("M", 1) };
    assert!(shop.create(another).await.draft, "a new variant does not publish its product");
}

#[tokio::test]
async fn a_group_edit_reaches_every_variant_or_none() {
    let shop = Shop::without_consumers().await;
    let id = caps_and_a_mug(&shop).await[0].group_id;
    let edit = |change| shop.products.update_group(&shop.admin, id, change);
    let option = |name: &str, previous_name: Option<&str>, value: Option<&str>| OptionChange {
        name: name.into(),
        previous_name: previous_name.map(Into::into),
        value: value.map(Into::into),
    };
    let before = shop.products.group_by_slug(&shop.anyone, "cap").await.unwrap();
    for (change, code) in [
        (
            UpdateGroup { options: Some(vec![option("Size", None, None)]), ..Default::default() },
            "variant_already_exists",
        ),
        (UpdateGroup { options: Some(vec![option("Fit", None, None)]), ..Default::default() }, "validation_failed"),
        (UpdateGroup { slug: Some("mug".into()), ..Default::default() }, "slug_already_exists"),
        (UpdateGroup { expected_version: Some(before.version + 1), ..Default::default() }, "product_changed"),
    ] {
        assert_eq!(edit(UpdateGroup { name: Some("Hat".into()), ..change }).await.unwrap_err().code, code);
    }
    assert_eq!(edit(UpdateGroup::default()).await.unwrap(), before);

    let options =
        vec![option("Color", Some("Colour"), None), option("Size", None, None), option("Fit", None, Some("Slim"))];
    let change = UpdateGroup {
        name: Some("Hat".into()),
        slug: Some("hat".into()),
        options: Some(options),
        description: Some(Some("Silk".into())),
        expected_version: Some(before.version),
        ..Default::default()
    };
    assert_eq!(edit(change).await.unwrap().description_html, None);
    let silk = ProductFilter { q: Some("silk".into()), ..Default::default() };
    assert_eq!(shop.listed(&silk).await, ["Hat - Blue / L / Slim", "Hat - Red / L / Slim", "Hat - Red / S / Slim"]);
    assert_eq!(shop.published::<ProductUpdated>().await.len(), 3);
    assert!(shop.products.group_by_slug(&shop.anyone, "cap").await.is_err());

    let group = edit(UpdateGroup { slug: Some("silk-hat".into()), ..Default::default() }).await.unwrap();
    let variant = shop.products.variants(&shop.anyone, id).await.unwrap().remove(0);
    assert_eq!(variant.version, 3, "an export from before the new slug is outdated");
    shop.update(variant.id, UpdateProduct { tags: Some(Vec::new()), ..Default::default() }).await.unwrap();
    let outdated = UpdateGroup { expected_version: Some(group.version), ..Default::default() };
    assert_eq!(edit(outdated).await.unwrap_err().code, "product_changed");
}

#[tokio::test]
async fn slugs_are_unique_and_freed_by_deletion() {
    let shop = Shop::without_consumers().await;
    let slug = async |sku: &str| {
        let product = shop.create(CreateProduct::new("Crème brûlée (2×)", sku, euros("1.00"))).await;
        (product.group_id, shop.products.groups_by_ids(&shop.anyone, &[product.group_id]).await.unwrap().remove(0).slug)
    };
    let (first, second) = (slug("A").await, slug("B").await);
    assert_eq!(first.1, "creme-brulee-2");
    assert!(second.1.starts_with("creme-brulee-2-"), "{second:?}");
    assert_eq!(shop.products.delete_group(&shop.admin, first.0).await.unwrap().count, 1);
    assert_eq!(slug("A").await.1, first.1);
}

#[tokio::test]
async fn the_lowest_prior_price_covers_the_30_days_before_the_reduction() {
    let shop = Shop::without_consumers().await;
    let id = shop.create(CreateProduct::new("Tea", "TEA", euros("5.00"))).await.id;
    let reprice = |price| shop.update(id, UpdateProduct { price: Some(euros(price)), ..Default::default() });
    let pass_days = async |days: i32| {
        let sql = "UPDATE catalog.price_history SET ended_at = ended_at - make_interval(days => $1)";
        shop.owner.execute(sql, &[&days]).await.unwrap();
    };
    reprice("8.00").await.unwrap();
    pass_days(31).await;
    reprice("12.00").await.unwrap();
    pass_days(2).await;
    assert_eq!(reprice("7.00").await.unwrap().lowest_prior_price, None, "no reduction is announced");
    pass_days(90).await;

    let announce = |price| UpdateProduct { compare_at_price: Some(Some(euros(price))), ..Default::default() };
    assert_eq!(shop.update(id, announce("7.00")).await.unwrap_err().fields[0].field, "compare_at_price");
    assert_eq!(shop.update(id, announce("12.00")).await.unwrap().lowest_prior_price, Some(euros("8.00")));
    let history = shop.products.past_prices(&shop.admin, &[id]).await.unwrap();
    assert_eq!(history.iter().map(|past| past.price.amount()).collect::<Vec<_>>(), ["12.00", "8.00", "5.00"]);
    assert_eq!(reprice("12.00").await.unwrap().compare_at_price, None);
}

#[tokio::test]
async fn events_carry_everything_that_pricing_needs() {
    let shop = Shop::without_consumers().await;
    let first = CreateProduct {
        options: options("S", "Red"),
        tax_class: Some(" Reduced rate ".into()),
        requires_shipping: Some(false),
        ..new_product("A", 1)
    };
    let group_id = shop.create(first).await.group_id;
    let second = CreateProduct {
        group_id: Some(group_id),
        options: options("L", "Red"),
        weight_grams: Some(250),
        ..new_product("B", 1)
    };
    let second = shop.create(second).await;
    assert_eq!((second.tax_class.as_deref(), second.requires_shipping), (Some("Reduced rate"), false));

    let mut ids = Vec::new();
    for name in ["Books", "Gifts"] {
        let category = CreateCategory { name: name.into(), ..Default::default() };
        ids.push(shop.products.create_category(&shop.admin, category).await.unwrap().id);
    }
    let change = UpdateGroup { category_ids: Some(ids.clone()), ..Default::default() };
    shop.products.update_group(&shop.admin, group_id, change).await.unwrap();
    let event =
        shop.published::<ProductUpdated>().await.into_iter().find(|event| event.product_id == second.id).unwrap();
    assert_eq!((event.group_id, event.category_id), (Some(group_id), Some(ids[0])));
    assert_eq!(event.other_category_ids, [ids[1]]);
    assert_eq!((event.tax_class, event.weight_grams, event.needs_no_shipping), (second.tax_class, Some(250), true));
}
