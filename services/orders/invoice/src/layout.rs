//! The printed document: letterhead, addresses, line items, tax summary and notes.

use domain::{Money, MoneyError};
use rust_decimal::Decimal;

use crate::fonts::{FontId, Fonts};
use crate::pages::{Cell, Column, LEFT, Page, Pages, RIGHT, Row, Style};
use crate::{Invoice, Kind, Line, Logo, Party, Shipping, Totals};

const BODY: Style = Style { font: FontId::REGULAR, size: 9.5, gray: 0.0 };
const STRONG: Style = Style { font: FontId::BOLD, ..BODY };
const MUTED: Style = Style { gray: 0.35, ..BODY };
const SMALL: Style = Style { size: 8.0, ..MUTED };
const LABEL: Style = Style { font: FontId::BOLD, ..SMALL };
const TOTAL: Style = Style { size: 11.0, ..STRONG };
const TITLE: Style = Style { size: 20.0, ..STRONG };
const DARK: f32 = 0.2;
const LIGHT: f32 = 0.85;
/// The start of the right half of the page.
const MIDDLE: f32 = 310.0;
const GAP: f32 = 16.0;
/// The width and height of the space that a logo is scaled to fit.
const LOGO_BOX: (f32, f32) = (160.0, 40.0);

pub fn lay_out(invoice: &Invoice, logo: Option<&Logo>, fonts: &Fonts<'_>) -> Result<Vec<Page>, MoneyError> {
    let totals = invoice.totals()?;
    let mut pages = Pages::new(fonts);
    if let Some(logo) = logo {
        let (width, height) = (logo.width as f32, logo.height as f32);
        let scale = (LOGO_BOX.0 / width).min(LOGO_BOX.1 / height);
        // It reaches into the top margin, so that a short invoice still fits on one page.
        pages.space(-GAP);
        pages.logo(width * scale, height * scale);
        pages.space(GAP / 2.0);
    }
    letterhead(&mut pages, invoice);
    items(&mut pages, invoice);
    summary(&mut pages, invoice, &totals);
    notes(&mut pages, invoice, &totals);
    Ok(pages.finish(|page, count| {
        let position = invoice
            .language
            .fill("Page {page} of {count}", &[("page", &page.to_string()), ("count", &count.to_string())]);
        vec![
            cell(Column::left(LEFT, MIDDLE), SMALL, format!("{} {}", invoice.title(), invoice.number)),
            cell(Column::right(MIDDLE, RIGHT), SMALL, position),
        ]
    }))
}

fn cell(column: Column, style: Style, text: impl Into<String>) -> Cell {
    (column, vec![(style, text.into())])
}

fn paragraph(pages: &mut Pages<'_, '_>, style: Style, text: impl Into<String>) {
    pages.add([cell(Column::left(LEFT, RIGHT), style, text)]);
}

/// Returns a party's address and details. Countries are named only if the sale crosses a border.
fn party_lines(invoice: &Invoice, party: &Party) -> Vec<(Style, String)> {
    let mut lines = addresses::format(&addresses::Parts {
        name: &party.name,
        company: party.company.as_deref().unwrap_or_default(),
        line1: &party.line1,
        line2: party.line2.as_deref().unwrap_or_default(),
        city: &party.city,
        region_code: party.region_code.as_deref().unwrap_or_default(),
        postal_code: &party.postal_code,
        country_code: &party.country_code,
    });
    if invoice.ship_to.iter().chain([&invoice.buyer]).any(|it| it.country_code != invoice.seller.country_code) {
        lines.extend(invoice.country_name(&party.country_code).map(str::to_owned));
    }
    let label = match party.standard_vat_id() {
        Some(_) => invoice.text("VAT ID"),
        None => invoice.text("Tax number"),
    };
    let tax_number = party.vat_id.as_ref().map(|id| format!("{label}: {id}"));
    let details = [party.email.clone(), party.phone.clone(), tax_number, party.registration.clone()];
    lines.into_iter().map(|line| (BODY, line)).chain(details.into_iter().flatten().map(|line| (SMALL, line))).collect()
}

fn letterhead(pages: &mut Pages<'_, '_>, invoice: &Invoice) {
    let (left, right) = (Column::left(LEFT, MIDDLE - GAP), Column::left(MIDDLE, RIGHT));
    let mut seller = party_lines(invoice, &invoice.seller);
    seller.iter_mut().filter(|line| line.1 == invoice.seller.name).for_each(|line| line.0 = TOTAL);
    let mut title = vec![(TITLE, invoice.title().to_owned()), (TOTAL, invoice.number.clone())];
    let paid_on = invoice.paid_on.filter(|_| invoice.kind == Kind::Invoice);
    let facts = [
        (invoice.text("Date of issue"), Some(invoice.date(invoice.issued_on))),
        (invoice.text("Order number"), Some(invoice.order_number.clone())),
        (invoice.text("Order date"), Some(invoice.date(invoice.ordered_on))),
        (invoice.text("Date of payment"), paid_on.map(|date| invoice.date(date))),
        (invoice.text("Date of supply"), invoice.delivered_on.map(|date| invoice.date(date))),
    ];
    title.extend(facts.into_iter().filter_map(|(label, value)| Some((BODY, format!("{label}: {}", value?)))));
    title.extend(invoice.buyer_reference.iter().map(|it| (BODY, format!("{}: {}", it.label, it.printed))));
    pages.add([(left, seller), (right, title)]);
    pages.space(28.0);

    let block = |column, label: &str, party| -> Cell {
        (column, [(LABEL, label.to_owned())].into_iter().chain(party_lines(invoice, party)).collect())
    };
    let buyer = block(left, invoice.text("Billing address"), &invoice.buyer);
    let ship_to = invoice.ship_to.iter().map(|it| block(right, invoice.text("Shipping address"), it));
    pages.add([buyer].into_iter().chain(ship_to));
    pages.space(28.0);
    for note in invoice.test_note().into_iter().chain(invoice.correction_note()).chain(invoice.advance_note()) {
        paragraph(pages, BODY, note);
        pages.space(14.0);
    }
}

/// A row of a table: a description, and numbers.
struct Entry {
    description: Vec<(Style, String)>,
    numbers: Vec<String>,
}

/// Returns the heading and rows of a table that starts at `x`. Number columns are as wide as their contents, and are
/// left out if empty.
fn table(pages: &Pages<'_, '_>, x: f32, headings: &[&str], entries: Vec<Entry>) -> (Vec<Cell>, Vec<Row>) {
    // Huge amounts wrap, so that the description keeps some room.
    let widest = (RIGHT - x) / headings.len() as f32 + GAP / 2.0;
    let mut end = RIGHT;
    let mut columns = Vec::new();
    for (index, heading) in headings[1..].iter().enumerate().rev() {
        let numbers = entries.iter().map(|entry| &entry.numbers[index]).filter(|number| !number.is_empty());
        let Some(longest) = numbers.max_by_key(|number| number.len()) else { continue };
        let width = pages.width(BODY, longest).max(pages.width(LABEL, heading)).clamp(36.0, widest) + 4.0;
        columns.insert(0, (index, Column::right(end - width, end)));
        end -= width + GAP * 0.75;
    }
    let first = Column::left(x, end.max(x + 40.0));
    let mut heading = vec![cell(first, LABEL, headings[0])];
    heading.extend(columns.iter().map(|(index, column)| cell(*column, LABEL, headings[index + 1])));
    let row = |entry: Entry| {
        let numbers = columns.iter().map(|(index, column)| cell(*column, BODY, &entry.numbers[*index]));
        pages.row([(first, entry.description)].into_iter().chain(numbers))
    };
    (heading, entries.into_iter().map(row).collect())
}

/// Draws a table, with its heading on every page.
fn draw_table(pages: &mut Pages<'_, '_>, x: f32, (heading, rows): (Vec<Cell>, Vec<Row>)) {
    for (index, row) in rows.into_iter().enumerate() {
        let is_first = index == 0;
        if pages.reserve(row.height + if is_first { 24.0 } else { 0.0 }) || is_first {
            pages.add(heading.clone());
            pages.rule(x, DARK);
        }
        pages.draw(row);
        pages.rule(x, LIGHT);
    }
}

/// Divides an amount by a line's units, with up to two more decimal places than the currency has.
fn unit_price(invoice: &Invoice, amount: Decimal, line: &Line) -> String {
    let digits = invoice.currency.digits();
    let mut price = (amount / Decimal::from(line.quantity)).round_dp(digits + 2).normalize();
    price.rescale(price.scale().max(digits));
    invoice.decimal(price)
}

/// Returns the unit price without tax, which the VAT directive requires, if the columns show prices with tax.
fn net_price(invoice: &Invoice, line: &Line) -> Option<(Style, String)> {
    if invoice.version < 2 || !invoice.tax_included || line.quantity == 0 || line.tax.is_zero() {
        return None;
    }
    let label = match line.discount.is_zero() {
        true => invoice.text("Net unit price"),
        false => invoice.text("Net unit price after discount"),
    };
    Some((SMALL, format!("{label}: {}", unit_price(invoice, line.gross.decimal() - line.tax.decimal(), line))))
}

/// Draws the lines and shipping as the shop showed them: with tax if its prices include tax.
fn items(pages: &mut Pages<'_, '_>, invoice: &Invoice) {
    let shown =
        |gross: Money, tax: Money| gross.decimal() - if invoice.tax_included { Decimal::ZERO } else { tax.decimal() };
    let line = |line: &Line| {
        let amount = shown(line.gross, line.tax);
        let (quantity, price) = match Decimal::from(line.quantity) {
            quantity if quantity.is_zero() => Default::default(),
            quantity => (invoice.decimal(quantity), unit_price(invoice, amount + line.discount.decimal(), line)),
        };
        let discount = if line.discount.is_zero() { String::new() } else { invoice.decimal(-line.discount.decimal()) };
        let sku = line.sku.iter().map(|sku| (SMALL, format!("{} {sku}", invoice.text("SKU"))));
        let share = invoice.amount_name(line).map(|name| (SMALL, name.to_owned()));
        Entry {
            description: [(BODY, line.name.clone())]
                .into_iter()
                .chain(line.details.iter().map(|detail| (SMALL, detail.clone())))
                .chain(sku)
                .chain(share)
                .chain(net_price(invoice, line))
                .collect(),
            numbers: vec![quantity, price, discount, invoice.percent(line.rate.percent), invoice.decimal(amount)],
        }
    };
    let shipping = |part: &Shipping| {
        let (rate, amount) = (invoice.percent(part.rate.percent), invoice.decimal(shown(part.gross, part.tax)));
        Entry {
            description: vec![(BODY, invoice.shipping_name().to_owned())],
            numbers: vec![String::new(), String::new(), String::new(), rate, amount],
        }
    };
    let headings = [
        invoice.text("Item"),
        invoice.text("Quantity"),
        invoice.text("Unit price"),
        invoice.text("Discount"),
        invoice.text("Tax rate"),
        invoice.text("Amount"),
    ];
    let entries = invoice.lines.iter().map(line).chain(invoice.shipping.iter().map(shipping)).collect();
    let table = table(pages, LEFT, &headings, entries);
    draw_table(pages, LEFT, table);
}

fn summary(pages: &mut Pages<'_, '_>, invoice: &Invoice, totals: &Totals) {
    const START: f32 = MIDDLE - 70.0;
    let code = invoice.currency.code();
    let money = |amount: Money| invoice.money(amount.decimal());
    let entries = totals.taxes.iter().map(|group| {
        let name = group.rate.name.as_deref().unwrap_or(invoice.text("Tax|name of a rate"));
        let (net, tax) = (group.net.decimal(), group.amount.decimal());
        let mut description = vec![(BODY, format!("{name} {}", invoice.percent(group.rate.percent)))];
        description.extend(invoice.exemption_reason(&group.rate).map(|reason| (SMALL, reason)));
        let gross = if totals.has_several_taxes() { String::new() } else { invoice.decimal(net + tax) };
        Entry { description, numbers: vec![invoice.decimal(net), invoice.decimal(tax), gross] }
    });
    let headings = [invoice.text("Tax summary"), invoice.text("Net"), invoice.text("Tax"), invoice.text("Gross")];
    let table = table(pages, START, &headings, entries.collect());

    let basis = match invoice.tax_included {
        _ if totals.tax.is_zero() => "",
        true => invoice.text(", including tax"),
        false => invoice.text(", excluding tax"),
    };
    paragraph(pages, SMALL, format!("{} {code}{basis}.", invoice.text("Prices in")));
    pages.space(14.0);
    // Keep the summary, the totals and the payment note on one page.
    pages.reserve(table.1.iter().map(|row| row.height + 8.0).sum::<f32>() + 120.0);
    draw_table(pages, START, table);
    pages.space(6.0);
    let sum = |style: Style, label: &str, amount: Money| {
        [
            cell(Column::left(START, START + 120.0), style, label),
            cell(Column::right(START + 120.0, RIGHT), style, money(amount)),
        ]
    };
    pages.add(sum(BODY, invoice.text("Net total"), totals.net));
    pages.add(sum(BODY, invoice.text("Tax total"), totals.tax));
    pages.rule(START, DARK);
    let label = match invoice.kind {
        Kind::CreditNote => invoice.text("Total credited"),
        Kind::Invoice | Kind::Supplement | Kind::Correction => invoice.text("Total"),
    };
    pages.add(sum(TOTAL, label, totals.total));
}

fn notes(pages: &mut Pages<'_, '_>, invoice: &Invoice, totals: &Totals) {
    pages.space(20.0);
    for note in invoice.converted_tax_note(totals.tax).into_iter().chain(invoice.payment_notes(totals.total)) {
        paragraph(pages, BODY, note);
    }
    pages.space(10.0);
    for line in invoice.footer.iter().flat_map(|footer| footer.lines()) {
        if line.trim().is_empty() {
            pages.space(6.0);
        }
        paragraph(pages, MUTED, line);
    }
}
