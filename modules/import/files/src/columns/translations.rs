//! WooCommerce's headings in German, French, Italian, Spanish, Dutch and Portuguese.
//!
//! Add only headings that appear in WooCommerce's language files or in a real export: a wrong one imports a column as
//! something else. Headings that differ from a listed or English one only by accents are left out.

use super::{Column, WeightUnit};

const TRANSLATIONS: &[(Column, &[&str])] = &[
    (Column::RowType, &["Typ", "Tipo"]),
    (Column::Sku, &["Artikelnummer", "UGS", "COD", "REF"]),
    (
        Column::Barcode,
        &["GTIN, UPC, EAN oder ISBN", "GTIN, UPC, EAN ou ISBN", "GTIN, UPC, EAN, o ISBN", "GTIN, UPC, EAN of ISBN"],
    ),
    (Column::Name, &["Nom", "Nome", "Nombre", "Naam"]),
    (Column::Published, &["Veröffentlicht", "Publié", "Pubblicato", "Publicado", "Gepubliceerd"]),
    (
        Column::Visibility,
        &[
            "Visibility in catalogue",
            "Sichtbarkeit im Katalog",
            "Visibilité dans le catalogue",
            "Visibilità nel catalogo",
            "Visibilidad en el catálogo",
            "Zichtbaarheid in catalogus",
            "Visibilidade no catálogo",
        ],
    ),
    (
        Column::ShortDescription,
        &[
            "Kurzbeschreibung",
            "Description courte",
            "Breve descrizione",
            "Descripción corta",
            "Korte beschrijving",
            "Korte omschrijving",
            "Descrição curta",
            "Descrição breve",
        ],
    ),
    (Column::Description, &["Beschreibung", "Descrizione", "Descripción", "Beschrijving", "Descrição"]),
    (
        Column::SaleStart,
        &[
            "Datum, an dem der Angebotspreis beginnt",
            "Datum, an dem Angebotspreis beginnt",
            "Date de début de promo",
            "Data di partenza del prezzo in saldo",
            "Día en que empieza el precio rebajado",
            "Startdatum actieprijs",
            "Data de preço promocional começa em",
            "Data de início do preço promocional",
        ],
    ),
    (
        Column::SaleEnd,
        &[
            "Datum, an dem der Angebotspreis endet",
            "Datum, an dem Angebotspreis endet",
            "Date de fin de promo",
            "Data in cui termina l'offerta",
            "Termine data del prezzo di vendita",
            "Día en que termina el precio rebajado",
            "Einddatum actieprijs",
            "Data de preço promocional termina em",
            "Data de término do preço promocional",
        ],
    ),
    (
        Column::Taxable,
        &[
            "Steuerstatus",
            "État de la TVA",
            "Stato delle imposte",
            "Estado del impuesto",
            "Btw status",
            "Status do imposto",
            "Status da taxa",
        ],
    ),
    (
        Column::TaxClass,
        &[
            "Steuerklasse",
            "Classe de TVA",
            "Aliquota di imposta",
            "Clase de impuesto",
            "Belastingklasse",
            "Classe de imposto",
            "Classe de taxa",
        ],
    ),
    (
        Column::ShippingClass,
        &[
            "Versandklasse",
            "Classe d’expédition",
            "Classe di spedizione",
            "Clase de envío",
            "Verzendklasse",
            "Classe de entrega",
        ],
    ),
    (Column::InStock, &["Vorrätig?", "En stock ?", "¿En inventario?", "¿Existencias?", "Op voorraad?", "Em estoque?"]),
    (Column::Stock, &["Bestand", "Lager", "Magazzino", "Quantità in magazzino", "Inventario", "Voorraad", "Estoque"]),
    (
        Column::Backorders,
        &[
            "Lieferrückstände erlaubt?",
            "Rückstände erlaubt?",
            "Autoriser les commandes de produits en rupture ?",
            "Abilita gli ordini arretrati?",
            "¿Permitir reservas de productos agotados?",
            "Nabestellingen toestaan?",
            "São permitidas encomendas?",
        ],
    ),
    (
        Column::SalePrice,
        &["Angebotspreis", "Tarif promo", "Prezzo in offerta", "Precio rebajado", "Actieprijs", "Preço promocional"],
    ),
    (
        Column::Price,
        &["Regulärer Preis", "Tarif régulier", "Prezzo di listino", "Precio normal", "Reguliere prijs", "Preço"],
    ),
    (
        Column::SoldIndividually,
        &["Nur einzeln verkaufen?", "Vendre individuellement ?", "Venduto singolarmente?", "¿Vendido individualmente?"],
    ),
    (Column::Categories, &["Kategorien", "Categorie", "Categorías", "Categorieën"]),
    (Column::Tags, &["Schlagwörter", "Étiquettes", "Tag", "Etichette", "Etiquetas"]),
    (Column::Brand, &["Marken", "Marques", "Marchi", "Merken", "Marcas"]),
    (Column::Images, &["Bilder", "Immagine", "Immagini", "Imágenes", "Afbeeldingen", "Imagens"]),
    (Column::Upsells, &["Zusatzverkäufe", "Produits suggérés", "Ventas dirigidas"]),
    (Column::CrossSells, &["Cross-Sells (Querverkäufe)", "Ventes croisées", "Ventas cruzadas"]),
    (Column::OptionVisible(1), &["Attribut 1 Sichtbar", "Attribut 1 visible", "Atributo visible 1"]),
    (Column::Parent, &["Übergeordnetes Produkt", "Genitore", "Superior", "Hoofd", "Ascendente"]),
    (
        Column::OptionName(1),
        &[
            "Attribut 1 Name",
            "Nom de l’attribut 1",
            "Nome dell'attributo 1",
            "Nombre del atributo 1",
            "Naam eigenschap 1",
            "Nome do atributo 1",
        ],
    ),
    (
        Column::OptionValue(1),
        &[
            "Attribut 1 Wert(e)",
            "Valeur(s) de l’attribut 1",
            "Valore dell'attributo 1",
            "Valor(es) del atributo 1",
            "Waarde eigenschap 1",
            "Valores do atributo 1",
        ],
    ),
];

/// Followed by the shop's unit in brackets.
const WEIGHT: [&str; 3] = ["Gewicht", "Poids", "Peso"];

pub(super) fn all() -> impl Iterator<Item = (String, Column)> {
    let plain = TRANSLATIONS
        .iter()
        .flat_map(|&(column, headings)| headings.iter().map(move |&heading| (heading.to_owned(), column)));
    let weights = WEIGHT
        .into_iter()
        .flat_map(|word| WeightUnit::ALL.map(|(unit, symbol)| (format!("{word} ({symbol})"), Column::Weight(unit))));
    plain.chain(weights)
}
