"""Released tables by Django, which describes them itself: orm.py HOST PORT USER PASSWORD"""

import io
import sys

import django
from django.conf import settings
from django.core.management import call_command

host, port, user, password = sys.argv[1:]
database = dict(ENGINE="django.db.backends.postgresql", NAME="quorate", HOST=host, PORT=port, USER=user, PASSWORD=password)
settings.configure(DATABASES={"default": database}, INSTALLED_APPS=[], DEFAULT_AUTO_FIELD="django.db.models.AutoField")
django.setup()
told = io.StringIO()
call_command("inspectdb", "presence", stdout=told)
assert "class Presence(models.Model)" in told.getvalue() and "db_table_comment" in told.getvalue(), told.getvalue()
from django.db import models  # noqa: E402


class Presence(models.Model):
    present_in = models.TextField(primary_key=True)
    hour = models.BigIntegerField()
    people = models.BigIntegerField(null=True)

    class Meta:
        app_label, managed, db_table = "quorate", False, "presence"


hours = Presence.objects.exclude(people=None).values("hour").annotate(mean=models.Avg("people")).order_by("hour")
# The quietest hours of the night may be hidden.
assert {row["hour"] for row in hours} >= set(range(7, 23)) and hours[0]["mean"] > 50, hours
print(django.__version__)
